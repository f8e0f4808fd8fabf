//===- PrivateCalls.h - Calls that conflict with no other thread ----------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// A use of shared variables, or a call of a provider without locations, that under some condition conflicts with no
/// step of any other component.
struct PrivateCall {
  Term condition; ///< Where the call is private. It mentions only the caller's counters.
  Term enabled;
  llvm::SmallVector<VariableId, 2> changed; ///< The variables of the provider and the memories that it changes.
};

/// Maps a caller and the index of its transition to the call.
using PrivateCalls = llvm::DenseMap<std::pair<uint32_t, uint32_t>, PrivateCall>;

/// Finds the private calls by trying each value of each counter that is an argument, or is read together with shared
/// variables.
PrivateCalls findPrivateCalls(const ProgramSystem &system, StepSlots &slots, llvm::ArrayRef<StaticStep> steps);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
