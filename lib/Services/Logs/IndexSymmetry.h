//===- IndexSymmetry.h - Whether a model is symmetric in its threads ------===//

#ifndef TENON_LIB_SERVICES_LOGS_INDEXSYMMETRY_H
#define TENON_LIB_SERVICES_LOGS_INDEXSYMMETRY_H

#include "ValidationContext.h"

namespace tenon::logs {

/// Returns true if the system's runs are invariant under all permutations of the indices of `family`, such as 1..3 for
/// `c[1..3]`. Compares the system with itself under a swap and a rotation, which generate all permutations. Returns
/// false if it has more than tuning::MaxTransitionsForLogSymmetry transitions.
bool isSymmetricIn(ValidationContext &context, const NumberRange &family);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_INDEXSYMMETRY_H
