//===- UnusedProperties.h - Properties that nothing checks ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
#define TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Refuses the invariants and standalone requirements of the main file that none of these questions checks, and returns
/// whether there is one. A requirement gets only a remark if it is a part of something unchecked, or if the model has
/// neither goals nor components. There must be a question.
bool refuseUnusedProperties(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
