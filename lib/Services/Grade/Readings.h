//===- Readings.h - What a student may have meant -------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_READINGS_H
#define TENON_LIB_SERVICES_GRADE_READINGS_H

#include "Exercise.h"

namespace tenon {

struct Renaming {
  std::map<LabelId, LabelId> labels = {};           ///< What each label of the student becomes, also if it stays.
  std::map<std::string, std::string> patterns = {}; ///< Those that change, as in `car[i].enter`.
  double closeness = 0;
  bool fits = false; ///< Under it the system matches the reference.
};

/// Finds the renamings under which a system comes closest to the reference, or none if one of them is large. The work
/// is bounded, and `gaveUp` is set if one that fits may have been missed.
///
/// A renaming merges no labels, keeps indices, treats a word alike in all labels of the same form, and never gives a
/// word of the exercise another meaning. So it cannot mend a fault in the structure.
std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Network &network,
                                    bool &gaveUp);

/// Says from 0 to 1 how alike two systems are, by how many steps with each label their least deterministic automata
/// have. Unlike a comparison of runs, this still sees what is right behind an early mistake.
double closenessOf(const Lts &own, const Lts &reference);

/// A submission, with what is assumed about it.
struct Reading {
  std::string text; ///< What is passed over is blank, so all else keeps its place.
  /// For each system, the student's name for it and the name of what is graded. It is empty if nothing is assumed.
  std::vector<std::pair<std::string, std::string>> names = {};
  std::string renamings = {}; ///< They follow the text, and give it the names and the bounds of the exercise.
  std::vector<std::string> assumed = {};
};

/// The readings of `--lenient` (docs/teaching.md), the likeliest first. The others are worth trying only because they
/// may pass. The model that `load` returns is needed until its next call. `gaveUp` is as in findRenamings().
std::vector<Reading> lenientReadings(const Exercise &exercise, const std::string &text,
                                     llvm::function_ref<LoadedModel &(const Reading &)> load, bool &gaveUp);

/// The texts in which one word or sign at an error is put in, left out or replaced. Most do not compile.
std::vector<std::string> textsWithoutSlip(llvm::StringRef text, const PlacedDiagnostic &error);

/// Overwrites a part of a text with blanks, and keeps its lines.
void blankOut(std::string &text, size_t offset, size_t size);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_READINGS_H
