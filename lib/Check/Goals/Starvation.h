//===- Starvation.h - The eventualities that a lasso misses ---------------===//

#ifndef TENON_LIB_CHECK_GOALS_STARVATION_H
#define TENON_LIB_CHECK_GOALS_STARVATION_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns the actions and fluents that starve in a lasso, sorted by label: a violated subformula requires them
/// eventually, but they never occur on the cycle. The time is O(length of the run × size of the formula × its depth).
std::vector<std::string> missedEventualities(const Lasso &run, const TemporalFormula &formula, const Model &model);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_STARVATION_H
