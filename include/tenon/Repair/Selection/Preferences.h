//===- tenon/Repair/Selection/Preferences.h - Rules of thumb --------------===//
//
// These are all the rules of thumb in the order of repairs. No order finds what an author meant, so a new one belongs
// here only if it helps at least three models that it was not made for. test/bench/slips.py measures the result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_PREFERENCES_H
#define TENON_REPAIR_SELECTION_PREFERENCES_H

#include <cstdint>

namespace tenon {

/// Each member is what speaks against a repair. Revision::rank says where it enters the order.
struct Preferences {
  /// So many actions cannot happen, lack their partner, or are missing although a violated goal waits for them.
  uint32_t missingActions = 0;
  /// It counts ERROR and a deadlock that are still there, whether or not a goal asks about them.
  uint32_t failures = 0;
  /// It counts operations that are no longer called, cases of a violated invariant that are gone, and under a contract
  /// a variable that never changes.
  uint32_t lostWork = 0;
  /// It is more than one wrong operator, operation or keyword, or two neighbors in the wrong order. A typo bends the
  /// passing runs too, so it is not measured by their steps.
  bool exceedsTypo = false;
  /// It changes values, although the violated goal is there to judge them. Such an edit has the greatest weight.
  bool bendsValues = false;
  /// It does not put in a step that the model counts on, such as the only receive of a channel. An edit that does is a
  /// typo, and the first of its weight.
  bool tiesNoLooseEnd = false;
  /// So many steps usually stand on the other side of one that is put in.
  uint32_t misplacedSteps = 0;
  /// The system differs in so many short runs from what it should be like.
  double changedRuns = 0;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_PREFERENCES_H
