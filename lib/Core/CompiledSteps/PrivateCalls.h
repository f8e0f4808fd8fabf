//===- PrivateCalls.h - Calls that conflict with no other thread ----------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// An access to shared variables, or a call of a component with a single location, that under some condition conflicts
/// with no step of any other component. An example is `a[i] = 0` where no other thread uses that element.
struct PrivateCall {
  Term privateCondition; ///< The condition under which the call has no conflicts. It mentions only the caller's loop
                         ///< counters.
  Term enabledCondition;
  llvm::SmallVector<VariableId, 2> changedVariables; ///< The variables outside the caller that the call changes.
};

/// Maps a caller and the index of its transition to the call.
using PrivateCalls = llvm::DenseMap<std::pair<uint32_t, uint32_t>, PrivateCall>;

/// Finds the calls that conflict with no other thread. It tries each value of each loop counter that is an argument of
/// a call, or is read together with shared variables.
PrivateCalls findPrivateCalls(const ProgramSystem &system, StepSlots &slots, llvm::ArrayRef<StaticStep> steps);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
