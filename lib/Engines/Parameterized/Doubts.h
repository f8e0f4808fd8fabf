//===- Doubts.h - What defeats a proof by views ---------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_DOUBTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_DOUBTS_H

#include "FieldClasses.h"
#include "ViewSearch.h"

namespace tenon {

/// Names the likeliest cause of an alarm: arithmetic that was guessed, or else a number that a test has needed more
/// exactly than the views keep it, or else the variables of what may fail.
SizeObstacle doubtAbout(const ViewOutcome &outcome, const ClassifiedSystem &classified);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_DOUBTS_H
