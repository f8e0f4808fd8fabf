//===- CoveredChannels.h - Channel names that match no message ------------===//
//
// In a process that has both `c` and `c[v]`, the plain name `c` matches only the values that the process does not name.
// If the process names all values, `c` matches nothing. This review reports such a `c`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
#define TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Processes/Participants.h"

namespace tenon {

/// Reports each plain channel name `c` in a process of `system` that matches nothing, since the process names every
/// `c[v]`.
void reviewUnmatchedChannelNames(llvm::ArrayRef<Participant> participants, llvm::StringRef system, Lowering &lowering);
/// Reports plain channel names that match no message in a question's property, specification or contract clauses.
void reviewUnmatchedChannelNames(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
