//===- CoveredChannels.h - A plain channel that stands for no value -------===//
//
// A plain `c` stands for the values that its process does not name. If the process names all values, `c` matches
// nothing, and is reported.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
#define TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Processes/Participants.h"

namespace tenon {

/// Checks the processes among the participants against the channels of `system`.
void reviewCoveredChannels(llvm::ArrayRef<Participant> participants, llvm::StringRef system, Lowering &lowering);
/// Checks the property, the specification or the contract clauses of a question.
void reviewCoveredChannels(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
