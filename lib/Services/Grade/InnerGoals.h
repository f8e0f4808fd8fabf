//===- InnerGoals.h - Goals that look at variables or threads -------------===//
//
// Most goals are asked of the actions of a submission, within the exercise. That hides its variables and its threads,
// so a goal about those is asked the other way round: it is added to the text of the submission.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_INNERGOALS_H
#define TENON_LIB_SERVICES_GRADE_INNERGOALS_H

#include "Exercise.h"

namespace tenon {

/// Whether a goal is about stuck threads, weak fairness, an invariant, a condition, or a fluent in brackets.
bool looksInside(const Goal &goal, const Model &model);

/// The source of a goal. A part of `check S;` is written as a goal of its own.
std::string sourceOfGoal(const Goal &goal);

/// How a goal is fitted to a submission.
struct GoalFit {
  /// Whether the enumerations and records that variables may have are left out.
  bool sharesTypes = false;
  /// Declarations of shared variables that are added. These keep their names.
  llvm::ArrayRef<const ast::Definition *> variables;
  /// By graded system, a list of further actions that it blocks in the compositions of the exercise.
  llvm::StringMap<std::string> blocked;
};

/// The goal and the definitions of `exercise` that it needs, with new names, so that those of a submission do not
/// count. The `graded` systems and their components are left out, and are called as the submission calls them.
std::string textToAdd(const Goal &goal, const LoadedModel &exercise, llvm::ArrayRef<GradedSystem> graded,
                      const SemaOptions &options, const GoalFit &fit);
/// The same for a bound. The new names differ from those for a goal, and from those for another `number`.
std::string boundToAdd(const ast::Definition &bound, size_t number, const LoadedModel &exercise,
                       llvm::ArrayRef<GradedSystem> graded, const SemaOptions &options, const GoalFit &fit);

/// The built-in functions that the `added` text calls, and whose names the submission has given to its own.
llvm::StringSet<> builtinsHiddenBy(const LoadedModel &submission, llvm::StringRef added, const LoadedModel &exercise);
/// A text of a submission in which these functions have other names.
std::string withFunctionsRenamed(llvm::StringRef text, const llvm::StringSet<> &names);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_INNERGOALS_H
