//===- Behavior.h - The translation beside the reference interpreter ------===//

#ifndef TENON_TEST_UNIT_REFERENCE_BEHAVIOR_H
#define TENON_TEST_UNIT_REFERENCE_BEHAVIOR_H

#include "tenon/Lower/Lower.h"

namespace tenon::test {

struct BehaviorComparison {
  std::string difference = {}; ///< A shortest run after which the two differ, and how. It is empty if there is none.
  bool isComplete = true;      ///< All runs were compared, and not only the short ones.
  size_t states = 0;
  bool isDeclined = false; ///< The interpreter does not take the system, and `difference` says why.
};

/// Compares all runs of a system with data, step by step, in its translation to programs and in the reference
/// interpreter. A step shows who moves, its label with the message, and afterwards every value that a condition could
/// see, who is at rest, and whether the system accepts and `property` fails. After each run, both must also agree on
/// deadlock and ERROR. `property` may be empty.
///
/// It follows the sets of states that a run can lead to, so it may take exponential time, and stops at `maxStates`.
BehaviorComparison compareBehavior(const SystemModel &system, llvm::StringRef property, Lowering &lowering,
                                   size_t maxStates);

} // namespace tenon::test

#endif // TENON_TEST_UNIT_REFERENCE_BEHAVIOR_H
