//===- LocalSteps.h - Merges thread-local steps into their successors -----===//
//
// A step is *local* if it uses only its thread's variables, and changes none that anything else reads. It commutes with
// all steps of other threads, so its thread can postpone it until its next step (Lipton, "Reduction: A Method of
// Proving Properties of Parallel Programs", 1975). Threads then stop at fewer locations, which saves most views.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H

#include "FamilySystem.h"

namespace tenon {

/// Merges each thread-local step into the rules that can follow it. The resulting system has the same failures, and the
/// same values in all fields except those marked with Field::isUpdatePostponed. Takes time quadratic in the rules.
FamilySystem mergeLocalSteps(FamilySystem system);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H
