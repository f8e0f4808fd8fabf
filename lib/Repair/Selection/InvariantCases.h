//===- InvariantCases.h - Subformula coverage of an invariant -------------===//
//
// A repair can satisfy `!(decided(0) && decided(1))` trivially, by making the protocol never decide. If there are no
// actions to compare, only the invariant's subformulas reveal this: `decided(0)` could be true before the repair, and
// no longer can.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H
#define TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H

#include "tenon/Check/Runs/StateSpace.h"

namespace tenon {

struct InvariantCases {
  /// The number of cases: pairs of a subformula and a truth value that it takes while the invariant holds.
  size_t count = 0;
  bool isComplete = false; ///< True if all states were visited, so there are no more cases.
};

/// Counts the distinct pairs of a subformula and a truth value that occur for the invariant monitoring `space`. Visits
/// each state once, and stops at `enough` pairs or after `maxWork` (StateSpace::work).
InvariantCases countInvariantCases(StateSpace &space, uint64_t maxWork, size_t enough = SIZE_MAX);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H
