//===- tenon/Services/Workspace/EverySize.h - Goals about every N ---------===//
//
// A *size* is a value of the parameter N, a constant of the model. Exhaustive searches at growing sizes alternate with
// attempts at a proof by view abstraction (Parameterized/SizeProver.h). Both get a fixed number of work units. Each
// answer has a SizeReport, and its reason begins with the sizes that the verdict covers:
//
// - A violation is reported at the smallest size that has one.
// - A goal holds if each requested size is searched or covered by a proof. View abstraction proves only freedom from
//   ERROR, invariants and safety properties. Any other goal needs a bounded range of sizes.
// - Otherwise the goal is unknown.
//
// A bounded range of sizes, and the size that the model declares, are searched with no limit but the workspace's
// budget.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_WORKSPACE_EVERYSIZE_H
#define TENON_SERVICES_WORKSPACE_EVERYSIZE_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Returns the range of N for which a question must be answered: from its goal's `every` clause, or else from
/// `--every`.
std::optional<Sizes> requestedSizes(const Question &question, const CheckOptions &options);

/// Returns false, and reports an error, if `--every` names something other than an integer constant of the model.
bool validateEveryOption(const Workspace &workspace);

/// Implements Workspace::check() for a model in which some goals are asked for every N. `checker` first answers the
/// other goals.
std::vector<Answer> checkAtEverySize(Workspace &workspace, Checker &checker, llvm::StringRef system,
                                     Checker::Listener listener);

/// How much work a question about every N gets. `Quick` stops after the first, low work limit, even if the goal is
/// still unknown.
enum class SizeEffort { Full, Quick };

/// Answers one question about the workspace's model for all values of N in `sizes`.
std::vector<Answer> askAtEverySize(Workspace &workspace, const Question &question, const Sizes &sizes,
                                   SizeEffort aim = SizeEffort::Full);

/// Runs fillHoles() at the value of N that the file declares. The result is withdrawn if a goal about every N then
/// fails at some value.
std::optional<Answer> fillHolesForEverySize(Workspace &workspace, const RepairSettings &settings, const Budget &budget);

/// Adds "checked only at N = 3" to an answer for a single size, if the model has the same goal with an `every` clause.
/// If `question` is that goal itself, the verdict Holds also becomes Unknown.
void markAsCheckedAtOneSize(Answer &answer, const Question &question, const Model &model);

/// Returns the model that an answer's counterexample refers to, which was analyzed with another value of N. Returns
/// null if it is the workspace's own model.
const Model *modelOfCounterexample(const Answer &answer);

/// Returns `for every N`, `for every N from 1 to 8`, `up to N = 9` or `at N = 4`, or an empty string if no size is
/// decided.
std::string describeSizes(const SizeReport &report);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EVERYSIZE_H
