//===- tenon/Repair/Selection/BriefAnswers.h - Quick checks of the other goals -===//
//
// A bug often lets a counter grow without bound. An invariant on the counter is then refuted at once, but a search for
// deadlock never ends. Trace removal writes its repair whatever the file's other goals say, so those goals get a short
// time limit.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_BRIEFANSWERS_H
#define TENON_REPAIR_SELECTION_BRIEFANSWERS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Returns true if a goal should get only a time-limited check: the repair method is trace removal, and the goal's
/// system has shared variables and seemingly unbounded values.
bool getsQuickCheck(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings);

/// Like answerOf(), but if getsQuickCheck() holds, gives up after tuning::OtherGoalCheckSeconds, and reports only the
/// verdict and vacuity.
std::optional<Answer> quickAnswerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_BRIEFANSWERS_H
