//===- tenon/Core/CompiledSteps/GrowingValues.h - Detecting unbounded variables -===//
//
// Compiled steps give 32 bits to an integer without a small range, and detect overflow. So an exhaustive search is
// correct if it terminates. The short search here predicts whether it is likely to terminate. No verdict depends on its
// result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H
#define TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include <map>
#include <set>

namespace tenon {

struct GrowingVariable {
  VariableId variable = 0;
  uint64_t distinctValueCount = 0; ///< The number of different values seen.
  bool overflows = false; ///< True if some number has overflowed 32 bits, and this variable is the likeliest cause.
};

/// Looks for a variable without a small domain that keeps taking new values. Stops when no new value has appeared for a
/// while, or after about a million states. The system must meet the preconditions of CompiledSteps.
std::optional<GrowingVariable> findGrowingVariable(const ProgramSystem &system, const Budget &budget);

/// Returns the values that the search of findGrowingVariable() sees in each variable without a small domain, even where
/// it is dead. A large system may have more. If such a variable has no initializer, it must be written before it is
/// read, and its initial value counts only if it has a range.
std::map<VariableId, std::set<int64_t>> sampleValues(ProgramSystem system, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H
