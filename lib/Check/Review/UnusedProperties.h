//===- UnusedProperties.h - Properties that nothing checks ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
#define TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports the invariants, and the other requirements of the main file, that none of these questions checks. They are
/// errors if the questions include `check S;`, or the default checks of a model with components, and otherwise remarks.
/// Returns whether there was an error. `questions` must not be empty.
bool refuseUnusedProperties(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
