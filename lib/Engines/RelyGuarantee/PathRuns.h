//===- PathRuns.h - Converts a symbolic path to a run ---------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PATHRUNS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PATHRUNS_H

#include "Premise.h"

namespace tenon::rely {

/// Returns the first running instance whose contract allows this step. The step's edge must have the kind Guarantee.
uint32_t copyTakingStep(const PathStep &step, const Premise &premise);

/// Converts a path to a run of the premise's programs. An abstract step of a contract or of the environment becomes a
/// new transition that assigns the changed variables. `lastMover`, if set, is the instance that takes the last step.
/// Returns nullopt if the interpreter of programs cannot replay the path.
std::optional<Run> runOf(const Path &path, const Premise &premise, std::optional<uint32_t> lastMover);

/// Describes the `shown` variables, as in `x = 1`. `values` has the values of all variables.
std::vector<std::string> describeState(llvm::ArrayRef<VariableId> shown, llvm::ArrayRef<DataValue> values,
                                       const ProgramSystem &programs);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PATHRUNS_H
