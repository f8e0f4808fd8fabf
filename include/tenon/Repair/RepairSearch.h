//===- tenon/Repair/RepairSearch.h - The search for repairs ---------------===//
//
// Each edit is compiled, and ruled out if a known counterexample is still one, or a short search finds another. The
// survivors are put in the order of preference, and proved in that order. docs/repair.md gives the order of preference.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_REPAIRSEARCH_H
#define TENON_REPAIR_REPAIRSEARCH_H

#include "tenon/Behavior/Behavior.h"
#include "tenon/Edit/ModelEdits.h"
#include "tenon/Repair/RepairGoals.h"

#include <set>

namespace tenon {

/// A question has this as its property to ask for the default progress test of a file that defines none. An empty
/// property asks that ERROR is unreachable.
constexpr llvm::StringLiteral DefaultProgress = "progress";

/// A repaired text that has been parsed again and proved to satisfy the question.
struct FoundRepair {
  std::string text; ///< The whole file. Its goals expect what holds now.
  struct Change {
    std::string definition, description;
    unsigned line = 0;          ///< From 1.
    std::string condition = {}; ///< As in ModelEdit.
  };
  std::vector<Change> changes;
  std::vector<std::string> costs; ///< Whole sentences.
  RunCounts runs;
  bool counts = true; ///< All goals that held still hold, and only actions that the property never allows have stopped.
  bool isCompared = true; ///< The costs are about all states and values.
  std::optional<bool> certified;
};

struct RepairSearchOptions {
  unsigned alternatives = 1; ///< How many repairs are wanted. One that behaves like a better one is left out.
  unsigned maxEdits = 3;
  std::function<bool(const ModelEdit &)> allows; ///< Selects the edits to try. If it is empty, all are tried.
};

struct RepairSearchResult {
  Answer asWritten;                  ///< The result for the unchanged model. The search runs only if it is violated.
  std::vector<std::string> why;      ///< Sentences about the violation.
  std::vector<std::string> editable; ///< The definitions that were tried.
  /// The best repair comes first. If no repair counts, this holds at most the best of those that do not.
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

/// Proves and compares a text that another method has made. Returns nullopt if the question is not proved.
llvm::Expected<std::optional<FoundRepair>> judgeRepair(llvm::StringRef before, llvm::StringRef after,
                                                       llvm::StringRef file, const RepairQuestion &question,
                                                       const RepairSettings &settings, const Budget &budget);

/// Returns the questions that a model's goals ask, in order, or its default checks if it has no goals.
std::vector<RepairQuestion> questionsOf(Lowering &lowering, const RepairSettings &settings);

/// Returns the worst result of a question, certified if it is final. A vacuous one counts as violated, and under
/// `expect vacuous` every other one does. Returns nullopt after an error.
std::optional<Answer> answerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                               bool isFinal = false);

} // namespace tenon

#endif // TENON_REPAIR_REPAIRSEARCH_H
