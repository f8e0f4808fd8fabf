//===- ConstantTests.h - Comparisons that their types make constant -------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CONSTANTTESTS_H
#define TENON_LIB_REPAIR_SELECTION_CONSTANTTESTS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Counts the written comparisons that have the same result for all values and in all instances of the components, as
/// `n >= 0` has for a variable of the type `0..3`.
size_t countConstantComparisons(const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CONSTANTTESTS_H
