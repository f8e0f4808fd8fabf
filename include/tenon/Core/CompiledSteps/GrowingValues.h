//===- tenon/Core/CompiledSteps/GrowingValues.h - Numbers without end -----===//
//
// Compiled steps give an integer without a small range 32 bits, and notice if it leaves them. So a search of all states
// is right if it ends. This short search tells beforehand whether it is likely to end. No verdict rests on its result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H
#define TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Budget.h"

namespace tenon {

struct GrowingVariable {
  VariableId variable = 0;
  uint64_t values = 0;    ///< It has been seen with so many.
  bool overflows = false; ///< Some number has left its 32 bits, and this is the likeliest one.
};

/// Looks for a variable without a small domain that keeps taking new values. It stops when none has come for a while,
/// and visits about a million states at most. The system must suit CompiledSteps.
std::optional<GrowingVariable> findGrowingVariable(const ProgramSystem &system, const Budget &budget);

/// The least and the greatest value that the same search sees in each variable without a small domain, even where
/// nobody reads it. Such a variable without an initializer starts with its value nearest to zero. A large system may
/// have further values.
llvm::DenseMap<VariableId, SmallDomain> sampleRanges(ProgramSystem system, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H
