//===- AssumptionCheck.h - Whether a component keeps to one -----*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

namespace tenon {

using TransitionRow = std::vector<const ProgramTransition *>;

inline bool isOfferedOperation(const ProgramAction &action) {
  return action.kind == ActionKind::Read && action.isOperation();
}

/// Whether two components use shared variables in steps with the same label.
bool doPartnersUseMemory(const ProgramSystem &system);

/// A shortest row of steps that `program` accepts and `other` cannot follow to where it accepts. `follows` tells
/// whether its second action can stand for the first; null is no step at all. Exponential in the choices of `other`.
std::optional<TransitionRow>
findRowOutside(const Program &program, const Program &other,
               llvm::function_ref<bool(const ProgramAction &, const ProgramAction *)> follows);

/// The same, where a step is followed by one that has the same effect and is possible at least as often. Both programs
/// speak of the variables of `part`, which is one of the system's.
std::optional<TransitionRow> findRowNotImplied(const Program &part, const Program &assumption,
                                               const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H
