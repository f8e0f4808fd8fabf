//===- Marking.h - Grades one file ----------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_MARKING_H
#define TENON_LIB_SERVICES_GRADE_MARKING_H

#include "Exercise.h"
#include "SavedFiles.h"

namespace tenon {

/// Grades one file. Searches for edits if `level` is at least Place. The result reveals nothing above `level` or the
/// level in the options. Only lowering and composing poll the budget. Adds labels to the exercise's label table.
Submission gradeFile(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_MARKING_H
