//===- SizeAnswers.h - The verdict on all sizes ---------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H

#include "SizeSeries.h"

namespace tenon {

/// Turns each SizeTrack of the series into an answer, and certifies it if the options say so. If the model has errors
/// at some size, only the failures at smaller sizes become answers. `limit` is the limit that ended the work early, if
/// any.
std::vector<Answer> answersOfSeries(const SizeSeries &series, Workspace &workspace, Budget::Limit limit);

/// Puts a clause in front of the reason of an answer.
void prependReason(Answer &answer, const std::string &clause);

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEANSWERS_H
