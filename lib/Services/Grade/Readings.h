//===- Readings.h - What a student may have meant -------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_READINGS_H
#define TENON_LIB_SERVICES_GRADE_READINGS_H

#include "Exercise.h"

namespace tenon {

struct Renaming {
  std::map<LabelId, LabelId> newLabelOf =
      {}; ///< The new label for each of the student's labels, including unchanged ones.
  std::map<std::string, std::string> changedPatterns =
      {}; ///< Maps the changed labels to their new names, both as patterns like `car[i].enter`.
  double similarityToReference = 0;
  bool matchesReference = false; ///< True if the renamed system matches the reference.
};

/// Finds the renamings of a submission's actions that make it most similar to the reference solution. Finds none if
/// either system is large. The work is bounded, and `gaveUp` is set if a matching renaming may have been missed.
///
/// A renaming merges no labels, keeps indices, renames a word consistently in all labels of the same form, and never
/// gives a word of the exercise another meaning. So it cannot hide a structural fault.
std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Network &network,
                                    bool &gaveUp);

/// Returns the similarity of two systems from 0 to 1, by comparing how many transitions each label has in their minimal
/// deterministic automata. Unlike a comparison of traces, this still credits what is correct after an early mistake.
double similarityOf(const Lts &own, const Lts &reference);

/// One interpretation of a submission, with the assumptions that it makes.
struct Interpretation {
  std::string text; ///< The source. Ignored parts are blanked, so all positions stay the same.
  /// For each graded system, its GradedSystem::submittedName and gradedDefinition. Empty if the exercise's names apply.
  std::vector<std::pair<std::string, std::string>> systemNames = {};
  std::string appendedSource =
      {}; ///< Source appended to `text`: compositions that relabel the student's actions, and the exercise's bounds.
  std::vector<std::string> assumptions = {};
};

/// Returns the interpretations for `--lenient` (docs/teaching.md), the likeliest first. Any but the first should be
/// used only if the submission passes under it. The model that `load` returns must stay valid until its next call.
/// `gaveUp` is as in findRenamings().
std::vector<Interpretation> lenientInterpretations(const Exercise &exercise, const std::string &text,
                                                   llvm::function_ref<LoadedModel &(const Interpretation &)> load,
                                                   bool &gaveUp);

/// Returns the variants of the text with one word or symbol inserted, deleted or replaced at an error. Most do not
/// compile.
std::vector<std::string> singleTokenFixes(llvm::StringRef text, const PlacedDiagnostic &error);

/// Overwrites a part of a text with spaces, and keeps its line breaks.
void blankOut(std::string &text, size_t offset, size_t size);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_READINGS_H
