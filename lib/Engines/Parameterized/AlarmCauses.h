//===- AlarmCauses.h - Explains why a proof by views failed ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H

#include "FieldClasses.h"
#include "ViewSearch.h"

namespace tenon {

/// Returns the likeliest reason why view abstraction could not rule out a failure. In order of preference, it blames
/// approximated arithmetic, a number that the views track too coarsely to decide some comparison, or the variables in
/// the guard of the failing rule.
ParametricObstacle explainFailedProof(const ViewSearchResult &outcome, const ClassifiedSystem &classified);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
