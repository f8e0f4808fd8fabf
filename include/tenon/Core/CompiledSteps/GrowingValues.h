//===- tenon/Core/CompiledSteps/GrowingValues.h - Numbers without end -----===//
//
// Compiled steps give an integer without a small range 32 bits, and notice if it leaves them. So a search of all states
// is right if it ends. This short search tells beforehand whether it is likely to end. No verdict rests on its result.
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
  uint64_t values = 0;    ///< It has been seen with so many.
  bool overflows = false; ///< Some number has left its 32 bits, and this is the likeliest one.
};

/// Looks for a variable without a small domain that keeps taking new values. It stops when none has come for a while,
/// and visits about a million states at most. The system must suit CompiledSteps.
std::optional<GrowingVariable> findGrowingVariable(const ProgramSystem &system, const Budget &budget);

/// The values that the same search sees in each variable without a small domain, even where nobody reads them. A large
/// system may have more. Such a variable without an initializer must be written before it is read, and its first value
/// counts only if it has a range.
std::map<VariableId, std::set<int64_t>> sampleValues(ProgramSystem system, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_GROWINGVALUES_H
