//===- RepairAnswers.h - Checking the questions of a repair ---------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H
#define TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H

#include "tenon/Repair/Selection/RepairSearch.h"

#include <map>

namespace tenon {

/// Runs all checks for a question and returns the worst answer, or nullopt after an error. With `reviews`, also checks
/// for vacuity, and ranks a vacuous answer below one that holds.
std::optional<Answer> worstResultOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                                    bool reviews, bool certifies);

/// Returns the verdicts of a system's default checks, keyed by their statements. Omits the check that all actions
/// recur, because a goal may forbid an action.
std::map<std::string, Verdict> defaultVerdictsOf(llvm::StringRef system, Lowering &lowering,
                                                 const RepairSettings &settings);

/// Returns the last words of the actions that a violated progress test waits for.
llvm::StringSet<> starvedActionsOf(const Answer &violation);

/// Appends to `edits` the changes from `expect violated` to `expect holds`, for each goal that matches the question
/// `held`.
void addExpectHoldsEdits(const RepairQuestion &held, const LoadedModel &loaded, std::vector<SourceEdit> &edits);

/// Converts a repair of `text` to its form in a report.
RepairReport::Alternative alternativeOf(const FoundRepair &repair, llvm::StringRef text, llvm::StringRef file,
                                        const RepairSettings &settings);
/// Returns a sentence on how many edits a search has tried.
std::string describeEffort(const EditSearchResult &found);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H
