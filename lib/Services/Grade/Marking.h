//===- Marking.h - From one file to its marks -----------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_MARKING_H
#define TENON_LIB_SERVICES_GRADE_MARKING_H

#include "Exercise.h"
#include "SavedFiles.h"

namespace tenon {

/// Edits are searched for from the level Place on, and the result holds nothing above `level` or the level of the
/// options. Only lowering and composing ask the budget. This adds to the exercise's table of labels.
Submission markFile(Exercise &exercise, const HandedFile &file, HintLevel level, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_MARKING_H
