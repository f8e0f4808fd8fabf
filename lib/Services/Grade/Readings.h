//===- Readings.h - What a student may have meant -------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_READINGS_H
#define TENON_LIB_SERVICES_GRADE_READINGS_H

#include "Exercise.h"

namespace tenon {

struct Renaming {
  std::map<LabelId, LabelId> labels = {}; ///< The new label for each of the student's labels, including unchanged ones.
  std::map<std::string, std::string> patterns = {}; ///< The labels that change, as patterns like `car[i].enter`.
  double closeness = 0;
  bool matchesReference = false; ///< True if the renamed system matches the reference.
};

/// Finds the renamings under which a system comes closest to the reference, or none if either is large. The work is
/// bounded, and `gaveUp` is set if a matching renaming may have been missed.
///
/// A renaming merges no labels, keeps indices, renames a word consistently in all labels of the same form, and never
/// reuses a word of the exercise for something else. So it cannot hide a structural fault.
std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Network &network,
                                    bool &gaveUp);

/// Returns the similarity of two systems from 0 to 1, by the number of steps with each label in their minimal
/// deterministic automata. Unlike a comparison of runs, this still credits what is correct after an early mistake.
double closenessOf(const Lts &own, const Lts &reference);

/// One interpretation of a submission, with the assumptions that it makes.
struct Reading {
  std::string text; ///< The source. Ignored parts are blanked, so all positions stay the same.
  /// For each system, the student's name for it and the name of the graded definition. Empty if nothing is assumed.
  std::vector<std::pair<std::string, std::string>> names = {};
  std::string appendedSource = {}; ///< Source appended to `text`, which gives it the names and bounds of the exercise.
  std::vector<std::string> assumptions = {};
};

/// Returns the interpretations for `--lenient` (docs/teaching.md), the likeliest first. The others count only if they
/// pass. The model that `load` returns must stay valid until its next call. `gaveUp` is as in findRenamings().
std::vector<Reading> lenientReadings(const Exercise &exercise, const std::string &text,
                                     llvm::function_ref<LoadedModel &(const Reading &)> load, bool &gaveUp);

/// Returns the variants of the text with one word or symbol inserted, deleted or replaced at an error. Most do not
/// compile.
std::vector<std::string> singleTokenFixes(llvm::StringRef text, const PlacedDiagnostic &error);

/// Overwrites a part of a text with spaces, and keeps its line breaks.
void blankOut(std::string &text, size_t offset, size_t size);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_READINGS_H
