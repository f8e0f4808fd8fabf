//===- CopiedArrays.h - Arrays that C would pass by reference -------------===//

#ifndef TENON_LIB_CHECK_REVIEW_COPIEDARRAYS_H
#define TENON_LIB_CHECK_REVIEW_COPIEDARRAYS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Remarks on each function that stores into an array which it gets by value, unless it returns an array.
void remarkOnCopiedArrays(Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_COPIEDARRAYS_H
