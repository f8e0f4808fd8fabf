//===- SizeAnswers.h - The verdict on all sizes ---------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H

#include "SizeSeries.h"

namespace tenon {

/// Turns the results of a question across all values of N into answers, one per SizeTrack, and certifies them if the
/// options say so. If the model has errors at some N, only the failures at smaller N become answers. `limit` is the
/// budget limit that ended the work early, if any.
std::vector<Answer> answersOfSeries(const SizeSeries &series, Workspace &workspace, Budget::Limit limit);

/// Prepends `clause` and a semicolon to `answer.reason`.
void prependReason(Answer &answer, const std::string &clause);

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H
