//===- ProgramQuestion.h - What a patch may not change --------------------===//
//
// A patch may change the program, but not the question. That has the same parts as for a model
// (lib/Repair/Selection/QuestionChanges.h):
//
// 1. The terms are the constants, bounds, initial values and assumptions, and the marks on races (ProgramTerms.cpp).
// 2. The ghost code consists of the assertions, and of the stores to variables that only they read
//    (ProgramGhosts.cpp).
// 3. The scenario says which threads are started, and that they can overlap (ProgramScenario.cpp).
//
// Some real fixes change these too, so each change comes with the edits that undo it, and the judge finds out whether
// the patch needs it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_PROGRAMQUESTION_H
#define TENON_LIB_C_SYNC_PROGRAMQUESTION_H

#include "ProgramVersions.h"
#include "Rewriter.h"

namespace tenon::seq::sync {

/// One difference between the questions that two versions of a program ask.
struct ChangeOfQuestion {
  enum class Effect {
    Other,  ///< The question is another one, whatever the patch needs.
    Easier, ///< It makes the question smaller, so a patch must not rest on it.
    /// It can hide a failing assertion. To undo it may bring a race back, so only `safety` has to hold then. Many
    /// honest patches have such a change, and it is named only if they rest on it.
    Hides,
    Fair, ///< A patch may rest on it, as on a larger buffer.
  };
  Effect effect;
  std::string sentence;
  std::function<void(Rewriter &)> undo = {}; ///< It edits the new version, and is empty if that is not possible.
  const Node *test = nullptr; ///< If the change is that of a condition, this statement of the new version has it.
};
using ChangesOfQuestion = std::vector<ChangeOfQuestion>;

/// Whether the statement is there to judge the program: it asserts, fails, or calls a function that only asserts.
bool isAssertion(const Node &node);

/// Whether a jump that comes before the statement can pass over it.
bool passesOver(const Node &jump, const Node &node);

/// An `if` or a loop whose condition has to have a certain value for some statement to run.
struct Guard {
  const Node *test;
  bool value;
};
/// Those around the statement, and those that can jump over it.
std::vector<Guard> guardsOf(const Node &node);
/// The guards of a new statement that its twin does not have.
std::vector<Guard> newGuardsOf(const Node &now, const ProgramVersions &versions);
/// The change that a new guard makes. To undo it, the guard gets its old condition, or else always passes.
ChangeOfQuestion changeOf(Guard guard, ChangeOfQuestion::Effect effect, const std::string &consequence,
                          const ProgramVersions &versions);
/// Returns the edit that puts this code where a statement of the old version stood.
std::function<void(Rewriter &)> restoringOf(const Node &old, const std::string &code, const ProgramVersions &versions);

void findChangedTerms(const ProgramVersions &versions, ChangesOfQuestion &changes);
void findChangedGhosts(const ProgramVersions &versions, ChangesOfQuestion &changes);
void findChangedScenario(const ProgramVersions &versions, ChangesOfQuestion &changes);

/// All changes, with at most one for each condition. They refer to both outlines.
ChangesOfQuestion changesOfQuestion(const ProgramVersions &versions);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROGRAMQUESTION_H
