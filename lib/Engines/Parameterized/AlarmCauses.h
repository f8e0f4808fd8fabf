//===- AlarmCauses.h - Explains why a proof by views failed ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H

#include "FieldClasses.h"
#include "ViewSearch.h"

namespace tenon {

/// Returns the likeliest cause of an alarm (a failure that the views do not exclude). In order of preference:
/// approximated arithmetic, a number that the views track too coarsely for some test, or the variables of the failing
/// rule.
SizeObstacle explainAlarm(const ViewOutcome &outcome, const ClassifiedSystem &classified);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
