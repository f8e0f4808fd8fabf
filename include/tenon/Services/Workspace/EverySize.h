//===- tenon/Services/Workspace/EverySize.h - Goals about every N ---------===//
//
// A *size* is a value of the constant N. Exact searches at growing sizes alternate with the proof by view abstraction
// (Parameterized/SizeProver.h). Both get a fixed amount of counted work. Each answer has a SizeReport, and its reason
// begins with the sizes that the verdict covers:
//
// - A goal is violated at the least size that has a violation.
// - A goal holds if each size that was asked is searched or covered by a proof. Views prove only freedom from ERROR,
//   invariants and safety properties. Any other goal needs a range with an end.
// - Otherwise it is unknown.
//
// A bounded range of sizes, and the model's own size, are searched with no limit but the workspace's budget.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_WORKSPACE_EVERYSIZE_H
#define TENON_SERVICES_WORKSPACE_EVERYSIZE_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Returns the sizes at which a question is asked: those of its goal, or else those of the options.
std::optional<Sizes> sizesAsked(const Question &question, const CheckOptions &options);

/// Returns false, and reports an error, unless the constant of CheckOptions::every is an integer of the model.
bool checkSizeOption(const Workspace &workspace);

/// Workspace::check() for a model in which some questions have sizes. `checker` answers the others, and does so first.
std::vector<Answer> checkAtEverySize(Workspace &workspace, Checker &checker, llvm::StringRef system,
                                     Checker::Listener listener);

/// How much work a question gets. `Quick` stops after the first brief attempt, even if the goal is still unknown.
enum class SizeEffort { Verdict, Quick };

/// Answers one question of the workspace's model at these sizes.
std::vector<Answer> askAtEverySize(Workspace &workspace, const Question &question, const Sizes &sizes,
                                   SizeEffort aim = SizeEffort::Verdict);

/// Runs fillHoles() at the size that the file has. The result counts only if its goals then fail at no size.
std::optional<Answer> fillHolesForEverySize(Workspace &workspace, const RepairSettings &settings, const Budget &budget);

/// Notes in the answer to a question without sizes that it covers only one size, if a goal asks the same for all sizes.
/// If the question is that goal, an answer that reports no fault becomes unknown.
void noteSingleSize(Answer &answer, const Question &question, const Model &model);

/// Returns the model that the runs of an answer belong to, or null if that is the workspace's own.
const Model *modelOfRuns(const Answer &answer);

/// Returns `for every N`, `for every N from 1 to 8`, `up to N = 9` or `at N = 4`, or an empty string if no size is
/// decided.
std::string describeSizes(const SizeReport &report);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EVERYSIZE_H
