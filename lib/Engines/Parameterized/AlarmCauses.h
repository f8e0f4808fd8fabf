//===- AlarmCauses.h - Explains why a proof by views failed ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H

#include "FieldClasses.h"
#include "ViewSearch.h"

namespace tenon {

/// Returns the likeliest cause of an alarm. In order of preference: approximated arithmetic, a number that a test
/// needed more precisely than the views track it, or the variables of the failing rule.
SizeObstacle explainAlarm(const ViewOutcome &outcome, const ClassifiedSystem &classified);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ALARMCAUSES_H
