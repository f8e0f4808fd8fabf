//===- UnusedProperties.h - Properties that nothing checks ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
#define TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports the requirements of the main file that none of these questions checks. If the questions include `check S;`,
/// or the default checks of a model with components, an invariant or a standalone requirement is refused. All else is a
/// remark. Returns whether something was refused. There must be a question.
bool refuseUnusedProperties(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
