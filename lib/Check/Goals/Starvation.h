//===- Starvation.h - The eventualities that a lasso misses ---------------===//

#ifndef TENON_LIB_CHECK_GOALS_STARVATION_H
#define TENON_LIB_CHECK_GOALS_STARVATION_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns, in label order, the actions and fluents that the violated parts of a formula require eventually, and that
/// never occur on the run's cycle. The time is O(length of the run × size of the formula × its depth).
std::vector<std::string> missedEventualities(const Lasso &run, const TemporalFormula &formula, const Model &model);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_STARVATION_H
