//===- CounterRanges.h - Ranges that a program shows ----------------------===//

#ifndef TENON_LIB_LOWER_COUNTERRANGES_H
#define TENON_LIB_LOWER_COUNTERRANGES_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// The numbers within the bounds, unless they are too many for finite data.
std::optional<SmallDomain> smallDomainWithin(const TermBounds &bounds);

inline SmallDomain hullOf(SmallDomain a, SmallDomain b) {
  return {std::min(a.low, b.low), std::max(a.high, b.high)};
}

/// Gives a range to each `int` of its own that the program keeps within small bounds, whatever others do. The counter
/// of `for (int i = 0; i < 3; i++)` gets `0..3`. No run changes. The program must still have its variables.
void boundCounters(Program &program, const ComponentModel &source, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_COUNTERRANGES_H
