//===- tenon/Repair/Selection/Preferences.h - Heuristics for ranking repairs -===//
//
// These are all the heuristics that rank repairs. No ranking always finds what the author meant, so add one only if it
// helps at least three models that it was not designed for. test/bench/slips.py measures the result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_PREFERENCES_H
#define TENON_REPAIR_SELECTION_PREFERENCES_H

#include <cstdint>

namespace tenon {

/// The penalties of a repair. Revision::rank defines their priority.
struct Preferences {
  /// The number of actions that cannot happen, lack their partner, or are missing although a violated goal needs them.
  uint32_t missingActions = 0;
  /// The number of remaining failures (ERROR and deadlock), whether or not a goal asks about them.
  uint32_t remainingFailureCount = 0;
  /// A count of lost behavior: stores and operation calls that no longer happen, truth values that an invariant's
  /// subformulas no longer take and, under a contract, variables that never change.
  uint32_t lostBehaviorCount = 0;
  /// True if the edit is larger than a typo fix, which changes one operator, operation or keyword, or swaps two
  /// adjacent steps. A typo also distorts the passing runs, so its fix is not ranked by its distance from them.
  bool isLargerThanTypoFix = false;
  /// True if the edit changes values although the violated goal checks values. Such an edit has the greatest weight.
  bool changesCheckedValues = false;
  /// False if the edit inserts a step that the model evidently lacks, such as the only receive of a channel. Such an
  /// edit counts as a typo fix, and ranks first among edits of equal weight.
  bool suppliesNoMissingStep = false;
  /// The number of neighboring steps whose order relative to the inserted step is the opposite of their usual order
  /// elsewhere in the model.
  uint32_t misplacedSteps = 0;
  /// The number of short runs in which the system differs from the intended behavior.
  double changedRuns = 0;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_PREFERENCES_H
