//===- TrivialGoals.h - Trivial goals -------------------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H
#define TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Remarks on a question that looks only at the initial state, or that holds whatever the system does. A formula that
/// holds and seems to lack a `[]` is marked as vacuous. Does no search. `results` is empty if the question will not be
/// answered.
void reviewTrivialGoals(const Question &question, llvm::MutableArrayRef<Answer> results, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_TRIVIALGOALS_H
