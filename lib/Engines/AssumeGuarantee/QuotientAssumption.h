//===- QuotientAssumption.h - A quotient of a side as its assumption ------===//
//
// The smallest tree automaton for a side can have exponentially many states, and the learner's table is cubic in their
// number. A quotient is never larger than its side, and simulates it by construction.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_QUOTIENTASSUMPTION_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_QUOTIENTASSUMPTION_H

#include "tenon/Core/Search/SimulationSearch.h"

namespace tenon {

/// The simulation relation that the premises of the assume-guarantee rule `simulation` are checked with.
constexpr SimulationOptions PremiseSimulationOptions{/*weak=*/true, /*ignoreForeign=*/true};

struct QuotientAssumption {
  LtsRef assumption;              ///< The last quotient that was tried. It simulates the side that it was built from.
  SimulationSearch premiseResult; ///< The result of checking that the specification simulates the other side composed
                                  ///< with `assumption`.
  uint64_t candidateCount = 0;
};

/// Tries ever finer quotients of `covered`, which must have no ERROR, until `specification` simulates `checked`
/// composed with the quotient. The last candidate is `covered` itself, so a premise that still fails refutes the whole
/// system. Each candidate has at least twice the states of the one before, and costs one searchSimulation().
QuotientAssumption findQuotientAssumption(const LtsRef &checked, const LtsRef &covered, const Lts &specification,
                                          const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_QUOTIENTASSUMPTION_H
