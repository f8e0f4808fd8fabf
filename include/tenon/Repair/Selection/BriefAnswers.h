//===- tenon/Repair/Selection/BriefAnswers.h - Quick checks of the other goals -===//
//
// A bug often lets a counter grow without bound. An invariant on it is then violated at once, but a search for deadlock
// never ends. Trace removal writes its repair regardless of the other goals, so it checks them only briefly.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_BRIEFANSWERS_H
#define TENON_REPAIR_SELECTION_BRIEFANSWERS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Returns true if the repair method is trace removal, and the question is about threads whose values seem unbounded.
bool getsQuickCheck(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings);

/// Like answerOf(), but if getsQuickCheck() holds, gives up after half a second of processor time, and reports only the
/// verdict and vacuity.
std::optional<Answer> quickAnswerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_BRIEFANSWERS_H
