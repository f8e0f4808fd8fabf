//===- OutsideAccesses.h - What an environment does to shared variables ---===//
//
// For an interface, the shared variables belong to the component, and each access of the environment is an action.
// docs/interfaces.md lists them. An atomic step of the environment is a row of such actions, except as WholeSteps.h
// says.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H
#define TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/Error.h"

#include <map>

namespace tenon {

/// What the other components of a model do with a shared variable.
struct OutsideUse {
  bool reads = false, writes = false;
  bool sends = false, receives = false, clears = false; ///< These are for the buffer of a channel.
};
/// The key is the declared name.
using OutsideUses = std::map<std::string, OutsideUse>;

/// The shared variables of `part` that another component, or another copy of one of its own, uses too. Condition
/// variables are left out: a wait may end without a signal, so a signal allows nothing new.
OutsideUses outsideUsesOf(const SystemModel &part, const Model &model);

/// The components that make these uses.
std::vector<const ComponentModel *> outsideUsersOf(const SystemModel &part, const Model &model);

/// A component for `system` that can make any of these accesses at any time. A number with too many values for labels
/// passes on the channels `x.read` and `x.write`. It fails with a sentence if another type has too many, or if the
/// system has an action with the name of an access.
llvm::Expected<Program> outsideAccesses(const ProgramSystem &system, const OutsideUses &uses);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OUTSIDEACCESSES_H
