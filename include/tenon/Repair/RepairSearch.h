//===- tenon/Repair/RepairSearch.h - The search for repairs ---------------===//
//
// Each edit is compiled, and ruled out if a known counterexample is still one, or a short search finds another. The
// survivors are put in the order of preference, and proved in that order. docs/repair.md explains the choice.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_REPAIRSEARCH_H
#define TENON_REPAIR_REPAIRSEARCH_H

#include "tenon/Behavior/Behavior.h"
#include "tenon/Edit/ModelEdits.h"
#include "tenon/Repair/RepairGoals.h"

#include <set>

namespace tenon {

/// The property of a question about the progress test of a file that has none. An empty one asks for no ERROR.
constexpr llvm::StringLiteral DefaultProgress = "progress";

/// A text that has been read again, and with which the question is proved.
struct FoundRepair {
  std::string text; ///< The whole file. Its goals expect what holds now.
  struct Change {
    std::string definition, description;
    unsigned line = 0, column = 0; ///< From 1.
    std::string before, after;     ///< The text that is replaced there.
  };
  std::vector<Change> changes;
  std::vector<std::string> costs; ///< Whole sentences.
  RunCounts runs;
  bool counts = true;     ///< All goals that held still do, and only what the property never allows has stopped.
  bool isCompared = true; ///< The costs are about all states and values.
  std::optional<bool> certified;
};

struct RepairSearchOptions {
  unsigned alternatives = 1; ///< Those that behave as a better one does are left out.
  unsigned maxEdits = 3;
  std::function<bool(const ModelEdit &)> allows; ///< Empty: all.
};

struct RepairSearchResult {
  CheckResult asWritten;             ///< There is no search unless this is violated.
  std::vector<std::string> why;      ///< Sentences about the violation.
  std::vector<std::string> editable; ///< The definitions that were tried.
  /// The best first. If none counts, there is at most the best of those that do not.
  std::vector<FoundRepair> repairs;
  uint64_t candidates = 0, replayed = 0, proved = 0, trivial = 0;
  uint64_t undecided = 0;      ///< Candidates that might have been repairs.
  bool triedAll = false;       ///< No single edit was left untried.
  std::set<unsigned> suspects; ///< The lines of the single edits that get past the counterexample.
};

/// Fails if the text or the question is wrong. The limits count work, so the result is the same on every machine,
/// unless the budget ends or a proof about unbounded data takes seconds.
llvm::Expected<RepairSearchResult> searchRepairs(llvm::StringRef text, llvm::StringRef file,
                                                 const RepairQuestion &question, const RepairSettings &settings,
                                                 const RepairSearchOptions &options, const Budget &budget);

/// Proves and compares a text that another method has made. Nothing if the question is not proved.
llvm::Expected<std::optional<FoundRepair>> judgeRepair(llvm::StringRef before, llvm::StringRef after,
                                                       llvm::StringRef file, const RepairQuestion &question,
                                                       const RepairSettings &settings, const Budget &budget);

/// What the goals of a model ask, in their order; without goals, its default checks.
std::vector<RepairQuestion> questionsOf(Lowering &lowering, const RepairSettings &settings);

/// The worst result of a question, certified if it is final. A vacuous one counts as violated. Nothing after an error.
std::optional<CheckResult> answerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                                    bool isFinal = false);

} // namespace tenon

#endif // TENON_REPAIR_REPAIRSEARCH_H
