//===- FixedConditions.h - Conditions that need no search -----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_FIXEDCONDITIONS_H
#define TENON_LIB_CHECK_REVIEW_FIXEDCONDITIONS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Whether a condition has this value for all values of its variables' types. Tries at most a few thousand valuations,
/// and returns false if more would be needed.
bool hasFixedValue(bool value, Term condition, const ProgramSystem &system);

/// Whether a condition has this value in the initial state, judging by the initializers of its variables.
bool hasInitialValue(bool value, Term condition, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_FIXEDCONDITIONS_H
