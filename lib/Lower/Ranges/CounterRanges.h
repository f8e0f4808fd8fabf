//===- CounterRanges.h - Inferring the ranges of counters -----------------===//

#ifndef TENON_LIB_LOWER_RANGES_COUNTERRANGES_H
#define TENON_LIB_LOWER_RANGES_COUNTERRANGES_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Returns the integers within the bounds, or nothing if they are too many to count as finite data.
std::optional<SmallDomain> smallDomainWithin(const TermBounds &bounds);

inline SmallDomain hullOf(SmallDomain a, SmallDomain b) {
  return {std::min(a.low, b.low), std::max(a.high, b.high)};
}

/// Gives a range to each unshared `int` that the program keeps within small bounds, whatever other components do. The
/// counter of `for (int i = 0; i < 3; i++)` gets `0..3`. Behavior is preserved. Call this before gatherVariables().
void inferCounterRanges(Program &program, const ComponentModel &source, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_COUNTERRANGES_H
