//===- WrongNames.h - Goals that name the wrong action --------------------===//
//
// A goal can pass because it overlooks actions of the system, in two ways. It may name an action that the system lacks,
// while the system does a similar one that the goal does not name. Such a result is marked as vacuous. Or it may name
// an action of an unspawned component, which spawned threads also do under their prefixes. That is an error. The
// comment `// tenon: allow absent-action` at the goal or the requirement disables both checks. Neither needs a search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_WRONGNAMES_H
#define TENON_LIB_CHECK_REVIEW_WRONGNAMES_H

#include "SystemActions.h"

#include "tenon/Check/Goals/Question.h"

namespace tenon {

/// Checks whether the result of a property, target or comparison may be due to wrong action names. If so, marks it as
/// vacuous or reports an error. `alphabet` has the actions that `requirement` names.
void reviewActionNames(Answer &result, llvm::StringRef requirement, llvm::ArrayRef<LabelId> alphabet,
                       const SystemActions &actions, Lowering &lowering);

/// Like reviewActionNames(), but for the result of an assertion or a progress test. An action counts only if more
/// occurrences of it could change the verdict, so `done` does not count in a `<>done` that holds.
void reviewActionNamesInFormula(Answer &result, const Question &question, const SystemActions &actions,
                                Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_WRONGNAMES_H
