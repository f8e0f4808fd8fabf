//===- RepairAnswers.h - Checking the questions of a repair ---------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H
#define TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H

#include "tenon/Repair/Selection/RepairSearch.h"

#include <map>

namespace tenon {

/// Returns the worst result of a question, or nullopt after an error. With `reviews`, a vacuous result counts as a
/// fault.
std::optional<Answer> worstResultOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                                    bool reviews, bool certifies);

/// Returns the verdicts of a system's default checks, keyed by their statements. Omits the check that all actions
/// recur, because a goal may forbid an action.
std::map<std::string, Verdict> defaultVerdictsOf(llvm::StringRef system, Lowering &lowering,
                                                 const RepairSettings &settings);

/// Adds the edits that turn `expect violated` into `expect holds` in the goals that ask a question.
void addExpectHoldsEdits(const RepairQuestion &held, const LoadedModel &loaded, std::vector<SourceEdit> &edits);

/// Converts a repair of `text` to its form in a report.
RepairReport::Alternative alternativeOf(const FoundRepair &repair, llvm::StringRef text, llvm::StringRef file,
                                        const RepairSettings &settings);
/// Returns a sentence on how many edits a search has tried.
std::string describeEffort(const EditSearchResult &found);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPAIRANSWERS_H
