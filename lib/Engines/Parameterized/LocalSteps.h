//===- LocalSteps.h - Steps that no other thread notices ------------------===//
//
// A step is *local* if it uses only the variables of its thread, and changes none that anybody else reads. It commutes
// with all steps of others, so its thread can put it off until its next step (Lipton, "Reduction: A Method of Proving
// Properties of Parallel Programs", 1975). Threads then rest at fewer locations, which saves most views.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H

#include "FamilySystem.h"

namespace tenon {

/// Joins local steps to the rules that can follow them. The result has the same failures, and the same values of all
/// fields but those that it marks with Field::mayLag. The time is quadratic in the rules.
FamilySystem withLocalStepsJoined(FamilySystem system);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_LOCALSTEPS_H
