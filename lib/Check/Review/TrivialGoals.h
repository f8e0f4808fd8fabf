//===- TrivialGoals.h - Goals that ask next to nothing --------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H
#define TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Remarks on what a question asks, if that looks only at the first state or is true whatever the system does. A
/// formula that holds and seems to lack a `[]` becomes vacuous. Nothing is searched. `results` is empty if the question
/// is not going to be answered.
void reviewTrivialGoals(const Question &question, llvm::MutableArrayRef<Answer> results, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H
