//===- OutsideAccesses.h - Shared accesses of an environment --------------===//
//
// For an interface, the shared variables belong to the component, and each access by the environment is an action.
// docs/interfaces.md lists them. An atomic step of the environment is a sequence of such actions, with the exceptions
// described in WholeSteps.h.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H
#define TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/Error.h"

#include <map>

namespace tenon {

/// How the other components of a model use a shared variable.
struct OutsideUse {
  bool reads = false, writes = false;
  bool sends = false, receives = false, clears = false; ///< Uses of a channel's buffer: send, receive and clear.
};
/// The use of each shared variable, by its declared name.
using OutsideUses = std::map<std::string, OutsideUse>;

/// Returns the shared variables of `part` that are also used outside it, even if only by another instance of one of its
/// components. Condition variables are left out: a wait may wake spuriously, so a signal allows nothing new.
OutsideUses outsideUsesOf(const SystemModel &part, const Model &model);

/// Returns the other components that use shared variables of `part`.
std::vector<const ComponentModel *> outsideUsersOf(const SystemModel &part, const Model &model);

/// Returns an environment component for `system` that can make any of the accesses in `uses` at any time. If a number
/// `x` has too many values to give each a label, its values are passed on the channels `x.read` and `x.write`. Fails
/// with a user-visible message if another type has too many values, or if the system has an action with the name of an
/// access.
llvm::Expected<Program> buildAccessEnvironment(const ProgramSystem &system, const OutsideUses &uses);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H
