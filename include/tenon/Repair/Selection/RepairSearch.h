//===- tenon/Repair/Selection/RepairSearch.h - The search for repairs -----===//
//
// Runs the search for edits (EditSearch.h), with the goals of a model as its judge. An edit is rejected if a known
// counterexample still applies, if a short search finds another, or if something has become worse.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_REPAIRSEARCH_H
#define TENON_REPAIR_SELECTION_REPAIRSEARCH_H

#include "tenon/Repair/Selection/EditSearch.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// The value of RepairQuestion::property that selects the default progress test of a file that defines none. An empty
/// property asks that ERROR is unreachable.
constexpr llvm::StringLiteral DefaultProgress = "progress";

struct RepairSearchOptions {
  bool editsRightSideOfSimulation = false; ///< If true, B is edited in `A simulates B`.
  const Answer *originalAnswer = nullptr;  ///< The answer to the question, if the caller has it already.
  unsigned maxAlternatives = 1; ///< How many repairs are wanted. One that behaves like a better one is left out.
  unsigned maxGuesses =
      1; ///< How many repairs are wanted if the best is unverified (a guess), even if `maxAlternatives` is less.
  unsigned maxEdits = 3;
  bool listsAllGuesses = false; ///< If true, unverified repairs are returned even beside a clearly better one, and
                                ///< every repair is certified, not only the first.
  std::function<bool(const ModelEdit &)> isEditAllowed; ///< Selects the edits to try. If unset, all are tried.
};

struct RepairSearchResult : EditSearchResult {
  Answer originalAnswer; ///< The result for the unchanged model. The search runs only if it is violated.
  std::vector<std::string> violationNotes;      ///< Sentences about the violation.
  std::vector<std::string> editableDefinitions; ///< The names of the definitions that the search was allowed to edit.
};

/// Searches for repairs of the question. Fails if the text or the question is invalid. The limits count work, so the
/// result is the same on every machine, unless the budget ends or a proof about unbounded data takes seconds. If the
/// budget ends, returns the repairs proved so far, without a certificate.
llvm::Expected<RepairSearchResult> searchRepairs(llvm::StringRef text, llvm::StringRef file,
                                                 const RepairQuestion &question, const RepairSettings &settings,
                                                 const RepairSearchOptions &options, const Budget &budget);

/// Proves the repaired text `after`, which another method has produced, and compares it with the original `before`.
/// Returns nullopt if the question is not proved.
llvm::Expected<std::optional<FoundRepair>> judgeRepair(llvm::StringRef before, llvm::StringRef after,
                                                       llvm::StringRef file, const RepairQuestion &question,
                                                       const RepairSettings &settings, const Budget &budget);

/// Returns the question that the result of a default check answers.
RepairQuestion questionOf(const Answer &result);

/// Returns the questions of a model's goals, in order. If it has no goals, returns those of the default checks, for
/// `system` if that is not empty.
std::vector<RepairQuestion> questionsOf(Lowering &lowering, const RepairSettings &settings,
                                        llvm::StringRef system = {});

/// Checks a question, and returns the worst of its answers, or nullopt after an error. With `isFinal`, the answer is
/// certified. A vacuous answer counts as violated, as does a non-vacuous one under `expect vacuous`.
std::optional<Answer> answerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                               bool isFinal = false);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_REPAIRSEARCH_H
