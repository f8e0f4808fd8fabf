//===- Marking.h - Grades one file ----------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_MARKING_H
#define TENON_LIB_SERVICES_GRADE_MARKING_H

#include "Exercise.h"
#include "SavedFiles.h"

namespace tenon {

/// Grades one file, and searches for fixing edits if `level` is at least HintLevel::LineToEdit. The result has no more
/// detail than both `level` and the exercise's options allow. Only lowering and composition poll the budget. Adds
/// labels to the exercise's label table.
Submission gradeFile(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_MARKING_H
