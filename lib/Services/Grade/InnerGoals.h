//===- InnerGoals.h - Goals that look at variables or threads -------------===//
//
// Most goals are checked in the exercise's model, with the submission substituted as an LTS. An LTS has no variables or
// threads, so a goal about those is instead appended to the submission's text and checked there.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_INNERGOALS_H
#define TENON_LIB_SERVICES_GRADE_INNERGOALS_H

#include "Exercise.h"

namespace tenon {

/// Returns true if checking a goal needs a system's variables or threads, and not only its actions. Examples are goals
/// about stuck threads, races, weak fairness, invariants, and fluents defined by a condition.
bool needsInternalState(const Goal &goal, const Model &model);

/// Returns the source text of a goal. For one of the goals that `check S;` expands to, generates text such as `check
/// deadlockfree S;`.
std::string sourceOfGoal(const Goal &goal);

/// Options for copying a goal of the exercise into a submission's text.
struct GoalAdaptation {
  /// True to use the submission's enumerations and records as variable types, instead of copying the exercise's.
  bool usesSubmissionTypes = false;
  /// The exercise's declarations of shared variables to copy too. Unlike other copied definitions, they are not
  /// renamed.
  llvm::ArrayRef<const ast::Definition *> sharedVariablesToCopy;
  /// Maps a graded system's name to a comma-separated list of actions that are added to its alphabet, so that it blocks
  /// them.
  llvm::StringMap<std::string> blockedActionsOfSystem;
};

/// Returns the source to append to a submission: the goal, and the definitions of `exercise` that it needs, renamed so
/// that the submission cannot override them. References to the `graded` systems and their components go to the
/// submission's own definitions.
std::string goalTextToAdd(const Goal &goal, const LoadedModel &exercise, llvm::ArrayRef<GradedSystem> graded,
                          const SemaOptions &options, const GoalAdaptation &fit);
/// Like goalTextToAdd(), but for a `bound` definition. `number` goes into the names of the copied definitions, so that
/// the copies for different bounds and goals do not clash.
std::string boundTextToAdd(const ast::Definition &bound, size_t number, const LoadedModel &exercise,
                           llvm::ArrayRef<GradedSystem> graded, const SemaOptions &options, const GoalAdaptation &fit);

/// Returns the built-in functions that the `added` text calls, and that the submission shadows with its own.
llvm::StringSet<> builtinsShadowedBy(const LoadedModel &submission, llvm::StringRef added, const LoadedModel &exercise);
/// Returns `text` with the suffix `_own` appended to each function name in `names`.
std::string withFunctionsRenamed(llvm::StringRef text, const llvm::StringSet<> &names);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_INNERGOALS_H
