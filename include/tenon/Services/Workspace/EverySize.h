//===- tenon/Services/Workspace/EverySize.h - Goals about every N ---------===//
//
// Exact searches at growing N take turns with the proof by views (Parameterized/SizeProver.h). Both get a fixed amount
// of counted work. Each answer has a SizeReport, and its reason begins by saying how far the verdict goes:
//
// - A goal is violated at the least size that has a violation.
// - A goal holds if each size that was asked is searched or covered by a proof. Views prove only freedom from ERROR,
//   invariants and safety properties. Any other goal needs a range with an end.
// - Otherwise it is unknown.
//
// A range with an end, and the model's own size, are searched with no limit but the workspace's budget.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_WORKSPACE_EVERYSIZE_H
#define TENON_SERVICES_WORKSPACE_EVERYSIZE_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// The sizes at which a question is asked: those of its goal, or else those of the options.
std::optional<Sizes> sizesAsked(const Question &question, const CheckOptions &options);

/// Returns false, and reports an error, unless the constant of CheckOptions::every is an integer of the model.
bool checkSizeOption(const Workspace &workspace);

/// Workspace::check() for a model in which some questions have sizes. `checker` answers the others, and does so first.
std::vector<Answer> checkAtEverySize(Workspace &workspace, Checker &checker, llvm::StringRef system,
                                     Checker::Listener listener);

/// A glance gives no further work to a goal that would stay unknown.
enum class SizeAim { Verdict, Glance };

/// Answers one question of the workspace's model at these sizes.
std::vector<Answer> askAtEverySize(Workspace &workspace, const Question &question, const Sizes &sizes,
                                   SizeAim aim = SizeAim::Verdict);

/// fillHoles() at the size that the file has. The filling counts only if its goals then fail at no size.
std::optional<Answer> fillHolesForEverySize(Workspace &workspace, const RepairSettings &settings, const Budget &budget);

/// Says in the answer to a question without sizes that it is about one size, if a goal asks the same about all. If
/// the question is that goal, an answer that claims no fault becomes unknown.
void noteSingleSize(Answer &answer, const Question &question, const Model &model);

/// The model that the runs of an answer belong to. It is null if that is the workspace's own.
const Model *modelOfRuns(const Answer &answer);

/// `for every N`, `for every N from 1 to 8`, `up to N = 9` or `at N = 4`. It is empty if no size is decided.
std::string describeSizes(const SizeReport &report);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EVERYSIZE_H
