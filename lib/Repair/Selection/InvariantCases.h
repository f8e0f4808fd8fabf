//===- InvariantCases.h - How much of an invariant a system puts to the test -===//
//
// A protocol without actions meets `!(decided(0) && decided(1))` if it never decides. That shows only in the parts of
// the invariant: each of them could be true, and no longer can.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H
#define TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H

#include "tenon/Check/Runs/StateSpace.h"

namespace tenon {

struct InvariantCases {
  size_t count = 0;        ///< A case is a part of the invariant with a truth value that it has while the whole holds.
  bool isComplete = false; ///< All states were seen, so there are no more.
};

/// Counts the cases of the invariant that watches a space. It visits each state once, and stops when it has `enough`
/// cases or has done `maxWork` (StateSpace::work).
InvariantCases countInvariantCases(StateSpace &space, uint64_t maxWork, size_t enough = SIZE_MAX);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_INVARIANTCASES_H
