//===- WrongNames.h - Goals that watch another action than they mean ------===//
//
// A goal can pass because it overlooks actions of the system, in two ways. It may name an action that the system lacks,
// while the system does a similar one that the goal does not name. Such a result becomes vacuous. Or it may name an
// action of a component that is not spawned, which threads also do under their prefixes. That is refused. The comment
// `// tenon: allow absent-action` lifts both, at the goal or at the requirement. Nothing is searched.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_WRONGNAMES_H
#define TENON_LIB_CHECK_REVIEW_WRONGNAMES_H

#include "SystemActions.h"

#include "tenon/Check/Goals/Question.h"

namespace tenon {

/// Reviews the result of a property, a target or a comparison, whose `requirement` has this alphabet.
void reviewNames(Answer &result, llvm::StringRef requirement, llvm::ArrayRef<LabelId> alphabet,
                 const SystemActions &actions, Lowering &lowering);

/// Reviews a result if it is that of an assertion or a progress test. An action counts only if further occurrences
/// could change the verdict, so `done` does not in a `<>done` that holds.
void reviewNamesInFormula(Answer &result, const Question &question, const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_WRONGNAMES_H
