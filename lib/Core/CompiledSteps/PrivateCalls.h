//===- PrivateCalls.h - Calls that concern nobody else --------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// A use of shared variables or a call of a provider without locations, which at times conflicts with no step of
/// anybody else.
struct PrivateCall {
  Term condition; ///< It is private where this holds, which speaks only of the caller's counters.
  Term enabled;
  llvm::SmallVector<VariableId, 2> changed; ///< These variables of the provider and the memories.
};

/// By the caller and the position of its transition.
using PrivateCalls = llvm::DenseMap<std::pair<uint32_t, uint32_t>, PrivateCall>;

/// It tries each value of each counter that is an argument, or is read together with shared variables.
PrivateCalls findPrivateCalls(const ProgramSystem &system, StepSlots &slots, llvm::ArrayRef<StaticStep> steps);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PRIVATECALLS_H
