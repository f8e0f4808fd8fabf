//===- AssumptionCheck.h - Checks a component against an assumption -------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

namespace tenon {

using TransitionSequence = std::vector<const ProgramTransition *>;

inline bool isIncomingCall(const ProgramAction &action) {
  return action.kind == ActionKind::Read && action.isOperation();
}

/// Returns true if two components access shared variables in steps with the same label.
bool doPartnersShareVariables(const ProgramSystem &system);

/// Returns a shortest sequence of steps that `program` accepts and `other` does not. `follows(a, b)` says whether
/// action b of `other` can match action a; a null b means that `other` takes no step. Takes time exponential in the
/// nondeterminism of `other`.
std::optional<TransitionSequence>
findUnacceptedTrace(const Program &program, const Program &other,
                    llvm::function_ref<bool(const ProgramAction &, const ProgramAction *)> follows);

/// Returns a shortest trace of `part` that `assumption` cannot match. A step of the assumption matches a step of the
/// part if it has the same effect and a guard that is no stronger. Both use the variables of `part`, which belongs to
/// `system`.
std::optional<TransitionSequence> findUnimpliedTrace(const Program &part, const Program &assumption,
                                                     const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_ASSUMPTIONCHECK_H
