//===- tenon/Repair/Selection/BriefAnswers.h - Goals beside the one at hand -===//
//
// A bug often lets a counter run away. Its invariant is then violated at once, while a search for deadlock never ends.
// The removal of traces is written whatever it does to other goals, so it need not wait for these.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_BRIEFANSWERS_H
#define TENON_REPAIR_SELECTION_BRIEFANSWERS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Whether the method removes traces, and the question is about threads whose numbers seem to grow without end.
bool isAskedBriefly(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings);

/// This is answerOf(). For a question that isAskedBriefly(), the answer is unknown after half a second of processor
/// time, and has only its verdict and its vacuity.
std::optional<Answer> answerInPassing(const RepairQuestion &question, Lowering &lowering,
                                      const RepairSettings &settings);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_BRIEFANSWERS_H
