//===- Readings.h - What a student may have meant -------------------------===//

#ifndef TENON_LIB_GRADE_READINGS_H
#define TENON_LIB_GRADE_READINGS_H

#include "Exercise.h"

namespace tenon {

/// A submission, with what is assumed about it.
struct Reading {
  std::string text;                                 ///< What is passed over is blank, so all else keeps its place.
  std::map<std::string, std::string> included = {}; ///< The same for included files, by their paths.
  /// For each system, the student's name for it and the name of what is graded. It is empty if nothing is assumed.
  std::vector<std::pair<std::string, std::string>> names = {};
  std::string renamings = {}; ///< These compositions follow the text, and give the actions the names of the exercise.
  std::vector<std::string> assumed = {};
};

/// The readings of `--lenient` (docs/grading.md), the likeliest first. The others are worth trying only because they
/// may pass. The model that `load` returns is needed until its next call. `gaveUp` is as in findRenamings().
std::vector<Reading> lenientReadings(const Exercise &exercise, const std::string &text,
                                     llvm::function_ref<LoadedModel &(const Reading &)> load, bool &gaveUp);

/// The texts in which one word or sign at an error is put in, left out or replaced. Most do not compile.
std::vector<std::string> textsWithoutSlip(llvm::StringRef text, const PlacedDiagnostic &error, llvm::StringRef system);

/// Overwrites a part of a text with blanks, and keeps its lines.
void blankOut(std::string &text, size_t offset, size_t size);

} // namespace tenon

#endif // TENON_LIB_GRADE_READINGS_H
