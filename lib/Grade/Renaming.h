//===- Renaming.h - Which of a student's actions is which -----------------===//

#ifndef TENON_LIB_GRADE_RENAMING_H
#define TENON_LIB_GRADE_RENAMING_H

#include "Exercise.h"

namespace tenon {

struct Renaming {
  std::map<std::string, std::string> labels = {};   ///< What each label of the student becomes, also if it stays.
  std::map<std::string, std::string> patterns = {}; ///< The same for those that change, with `#` for each index.
  double closeness = 0;
  bool fits = false; ///< Under it the system matches the reference.
};

/// Finds the renamings under which a composed system comes closest to the composed reference, the best first. The work
/// is bounded, and `gaveUp` is set if one that fits may have been missed.
///
/// A renaming merges no labels, keeps indices, treats a word alike in all labels of the same form, and never gives a
/// word of the exercise another meaning. So it cannot mend a fault in the structure.
std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Lts &own, bool &gaveUp);

/// Says from 0 to 1 how alike two systems are, by how many steps with each label their least deterministic automata
/// have. Unlike a comparison of runs, this still sees what is right behind an early mistake.
double closenessOf(const Lts &own, const Lts &reference);

} // namespace tenon

#endif // TENON_LIB_GRADE_RENAMING_H
