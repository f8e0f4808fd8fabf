//===- Starvation.h - What a run waits for in vain ------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_STARVATION_H
#define TENON_LIB_CHECK_GOALS_STARVATION_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The actions and fluents that the violated parts of a formula ask for eventually, and that the cycle of the run never
/// has. They are in label order. The time is O(length of the run × size of the formula × its depth).
std::vector<std::string> starvingIn(const Lasso &run, const TemporalFormula &formula, const Model &model);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_STARVATION_H
