//===- InnerGoals.h - Goals that look at variables or threads -------------===//
//
// Most goals are checked within the exercise, on the actions of a submission. That hides the submission's variables and
// threads, so a goal about those is instead added to the text of the submission.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_INNERGOALS_H
#define TENON_LIB_SERVICES_GRADE_INNERGOALS_H

#include "Exercise.h"

namespace tenon {

/// Returns true if a goal is about stuck threads, weak fairness, an invariant, a condition, or a fluent in brackets.
bool needsInternalState(const Goal &goal, const Model &model);

/// Returns the source of a goal. A part of `check S;` is printed as a separate goal.
std::string sourceOfGoal(const Goal &goal);

/// How a goal is adapted to a submission.
struct GoalAdaptation {
  /// True to use the submission's enumerations and records as variable types, instead of copying the exercise's.
  bool usesSubmissionTypes = false;
  /// The declarations of shared variables to add. They keep their names.
  llvm::ArrayRef<const ast::Definition *> variables;
  /// For each graded system, a list of further actions that it blocks in the compositions of the exercise.
  llvm::StringMap<std::string> blocked;
};

/// Returns the source of the goal and of the definitions of `exercise` that it needs, renamed so that a submission
/// cannot override them. The `graded` systems and their components are left out, and referred to by the submission's
/// names.
std::string goalTextToAdd(const Goal &goal, const LoadedModel &exercise, llvm::ArrayRef<GradedSystem> graded,
                          const SemaOptions &options, const GoalAdaptation &fit);
/// Like goalTextToAdd(), but for a bound. The new names differ from those for a goal, and from those for another
/// `number`.
std::string boundToAdd(const ast::Definition &bound, size_t number, const LoadedModel &exercise,
                       llvm::ArrayRef<GradedSystem> graded, const SemaOptions &options, const GoalAdaptation &fit);

/// Returns the built-in functions that the `added` text calls, and that the submission shadows with its own.
llvm::StringSet<> builtinsHiddenBy(const LoadedModel &submission, llvm::StringRef added, const LoadedModel &exercise);
/// Returns a submission's text with these functions renamed.
std::string withFunctionsRenamed(llvm::StringRef text, const llvm::StringSet<> &names);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_INNERGOALS_H
