//===- SingleBranches.h - A select that has no choice ---------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_SINGLEBRANCHES_H
#define TENON_LIB_CHECK_REVIEW_SINGLEBRANCHES_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Remarks on each `select` of the model that lacks an `or`. The time is linear in the text.
void remarkOnSingleBranches(Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SINGLEBRANCHES_H
