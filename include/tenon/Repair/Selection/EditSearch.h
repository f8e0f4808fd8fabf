//===- tenon/Repair/Selection/EditSearch.h - The search for edits ---------===//
//
// This search finds both repairs and grading hints. It tries synchronization edits, common fixes and small edits first,
// screens each with a quick check, and proves those that pass in order of preference (docs/repair-reference.md).
// Finding a *guess*, a repair that is not proved to preserve the passing runs, does not end the search. After all
// single edits, the search adds further edits to the few most promising ones. TENON_LOG=repair logs the outcome of each
// edit.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_EDITSEARCH_H
#define TENON_REPAIR_SELECTION_EDITSEARCH_H

#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Repair/Selection/Preferences.h"
#include "tenon/Repair/Selection/Versions.h"

#include <set>

namespace tenon {

/// A repaired source text, which has been parsed again and proved to meet the goal under repair.
struct FoundRepair {
  std::string text; ///< The whole file, with the `expect` clauses of its goals updated.
  struct Change {
    std::string definition, description;
    unsigned line = 0;          ///< The 1-based line of the change in the original text.
    std::string condition = {}; ///< The condition that the edit adds or rewrites. Empty for other edits.
    EditKind kind = {};
  };
  std::vector<Change> changes;
  std::string textWithOldExpectations; ///< The file before the `expect` clauses were updated.
  RepairKind kind = RepairKind::Guess;
  std::vector<std::string> justification; ///< Sentences that say why the repair has its `kind`. Empty until the repair
                                          ///< has been compared with the passing runs.
  std::vector<std::string> drawbacks;     ///< What the repair makes worse, in whole sentences.
  std::string differenceFromBest;         ///< How the repair behaves differently from the best one.
  RunCounts runCounts;
  bool isAcceptable = true;    ///< True if the repair is acceptable, because nothing has become worse.
  bool isFullyCompared = true; ///< True if the comparison that found the `drawbacks` covered all states and values.
  std::optional<bool> certified;
  bool trustsTranslation = false; ///< See Answer::trustsTranslation.
};

/// The result of checking one edited version of a model.
struct Assessment {
  enum class Outcome : uint8_t {
    Fails,      ///< The text fails in the same way as before the edit.
    FailsLater, ///< The text gets past the original failure, so another edit may help.
    Passes,     ///< A quick check has found no failure.
    Undecided,  ///< The proof reached a limit.
    Proved,
  };
  Outcome outcome = Outcome::Fails;
  bool losesBehavior = false;        ///< True if the system can no longer do something that it could do.
  bool addsFault = false;            ///< True if the edit introduces a new fault.
  bool changesSpecification = false; ///< True if the goals hold only because the edit weakens the specification or the
                                     ///< environment (QuestionChanges.h).
  uint32_t failureDepth = 0;         ///< The number of actions before the failure, if the outcome is FailsLater.
  uint32_t violatedGoalCount = 0;    ///< The number of other goals that are still violated.
  Preferences penalties = {};
  /// Why the text fails, or which other goals it violates. Filled only while repair logging is on.
  std::vector<std::string> logNotes = {};
};

/// How far an unverified repair deviates from a sample of the faulty model's passing runs. Less is better.
struct RunDistance {
  bool changesThreadBehavior =
      false; ///< True if some thread can no longer perform the sequence of actions that it had in a passing run.
  size_t meanEditDistance = 0; ///< The average number of actions and stores to insert into or delete from a passing run
                               ///< so that the repair can perform it.

  auto operator<=>(const RunDistance &) const = default;
};

/// A candidate repair: a text with one or more edits, and its assessment.
struct Revision : Assessment {
  FoundRepair repair;
  llvm::StringSet<> affectedDefinitions; ///< The definitions that are edited, or built from an edited one.
  unsigned editWeight = 0;
  std::optional<RunDistance> runDistance; ///< The deviation from the passing runs. Measured only for an unverified
                                          ///< repair that could be among the best.
  bool addsLock = false;
  bool isReordering = false; ///< True if the only edit moves a statement past others that do not depend on it.
  /// A key that is equal for variants of one repair, such as the same statement inserted at different places.
  std::string idea;
  size_t statementSpan = 0;
  std::vector<std::string> slipActions; ///< The names of the actions that the edits insert, swap or respell. They are
                                        ///< hidden when a typo fix is verified.
  std::string slipEvidence; ///< For a typo fix, a sentence that says what in the model points to the mistake.
  llvm::SmallVector<EditKind, 3> editKinds;
  /// Whether an edit changes a stored or sent value, and whether the last edit's condition comes from a game or from
  /// abduction.
  bool changesValues = false, hasSynthesizedCondition = false;

  bool hasEditOfKind(llvm::ArrayRef<EditKind> some) const {
    return llvm::any_of(editKinds, [&](EditKind kind) { return llvm::is_contained(some, kind); });
  }
  bool isCommonFix() const { return editKinds.size() == 1 && tenon::isCommonFix(editKinds.front()); }
  /// Returns true if an edit changes or removes a value, a step or a next state, and not a condition.
  bool changesComputation() const {
    using enum EditKind;
    return llvm::any_of(repair.changes, [](const FoundRepair::Change &change) {
      return change.condition.empty() &&
             llvm::is_contained({ReplaceOperator, OffByOne, ReplaceOperand, ChangeNextState, ReplaceStep, RemoveStep},
                                change.kind);
    });
  }
  bool isGuess() const { return repair.kind == RepairKind::Guess; }
  bool isAcceptable() const { return !losesBehavior && !addsFault && !changesSpecification; }
  /// Returns the number of other goals still violated, and the sum of the penalties for missing actions, failures and
  /// lost behavior.
  auto remainingFaultCounts() const {
    return std::pair(violatedGoalCount,
                     penalties.missingActions + penalties.remainingFailureCount + penalties.lostBehaviorCount);
  }
  bool isFlawless() const { return remainingFaultCounts() == std::pair(0U, 0U); }
  auto editSizeKey() const {
    return std::tuple(editWeight, penalties.suppliesNoMissingStep, statementSpan + penalties.misplacedSteps,
                      penalties.changedRuns);
  }
  /// Returns the sort key of repairs, where less is better. A criterion that is not yet measured takes its best value.
  /// Ties go to the more common kind of edit.
  auto rank() const {
    return std::tuple(remainingFaultCounts(), isGuess(), runDistance.value_or(RunDistance()), editSizeKey());
  }
};

/// Supplies the search with edits, and evaluates them.
class EditJudge {
public:
  virtual ~EditJudge() = default;

  /// Returns the edits of `base`. Later calls refer to this model, which stays loaded meanwhile. Unless
  /// `withConditions` is set, the judge need not spend work on new conditions.
  virtual std::vector<ModelEdit> editsFor(LoadedModel &base, DefinitionGraph &mentions, bool withConditions) = 0;
  /// Returns only the synchronization edits, if they are much cheaper to find than all edits. Called before editsFor().
  virtual std::vector<ModelEdit> synchronizationEditsFor(LoadedModel &, DefinitionGraph &) { return {}; }
  /// Returns only the common fixes (isCommonFix()), if they should be tried before editsFor() is called.
  virtual std::vector<ModelEdit> commonFixesFor(LoadedModel &, DefinitionGraph &) { return {}; }
  /// Returns true if the failure occurs only when a thread is preempted. Only a synchronization edit can then be
  /// verified.
  virtual bool failureNeedsPreemption() { return false; }
  /// Announces the edits that canAffectFailure() may be asked about, so that the answers can be computed in parallel.
  virtual void prefetchEdits(llvm::ArrayRef<const ModelEdit *>) {}
  /// Returns false if the edit certainly leaves the counterexample intact, so that checking it is pointless.
  virtual bool canAffectFailure(const ModelEdit &) { return true; }
  /// Looks for a failure of an edited model with a small work limit. May run in a worker process, where side effects
  /// are lost.
  virtual Assessment quickCheck(Lowering &version, const Revision &revision) = 0;
  /// Discards the counterexamples that quickCheck() has cached, so that later results do not depend on which worker ran
  /// earlier checks.
  virtual void clearCachedCounterexamples() = 0;
  /// For a candidate that still fails, but later than before, records which behavior it loses and which runs it
  /// changes. May run in a worker process.
  virtual void assessLosses(Revision &) {}
  /// Tries to prove that a passing candidate preserves the faulty model's passing runs. Records the justification, or
  /// else demotes the candidate to a guess.
  virtual void proveClaim(Revision &revision) { revision.repair.kind = RepairKind::Guess; }
  /// Returns true if proveClaim() can still succeed. If not, all edits are treated as unverified guesses.
  virtual bool canProveClaims() { return false; }
  /// Returns true if a sample of the faulty model's passing runs exists. If not, unverified repairs are ranked only by
  /// size.
  virtual bool knowsPassingRuns() { return false; }
  /// Measures how far an unverified repair deviates from the sampled passing runs.
  virtual RunDistance runDistanceOf(const Revision &) { return {}; }
  /// Counts the sampled passing runs whose order of actions a synchronization rules out.
  virtual size_t countLostInterleavings(const Revision &) { return 0; }
  /// Runs the full check on a candidate that has passed the quick check. If the result is undecided, the search calls
  /// this once more with `isPatient` set, for a longer attempt.
  virtual void prove(Revision &revision, bool isPatient) = 0;
  /// Announces the best repair so far, so that its certification can start in parallel with the search.
  virtual void announceBest(const Revision &) {}
  /// Describes how a repair differs in behavior from a better one, if it does.
  virtual std::optional<std::string> describeDifference(const Revision &, const Revision &) { return std::nullopt; }

  LockBalance locks; ///< The locks that the current base text acquires and releases in pairs. Edits that break the
                     ///< pairing are rejected.
  uint64_t work = 0; ///< Each call adds its work, in the units of StateSpace::work.
  /// True once an acceptable repair is known, so quickCheck() need not analyze unacceptable edits further.
  bool hasRepair = false;
  uint64_t maxStates = 0; ///< The state limit of each search or composition in quickCheck().
};

struct EditSearchOptions {
  unsigned maxAlternatives = 1; ///< How many repairs are wanted.
  unsigned maxGuesses =
      1; ///< How many repairs are wanted if the best is unverified (a guess), even if `maxAlternatives` is less.
  unsigned maxEdits = 3;
  uint64_t maxWork = 0; ///< The work limit. The search ends earlier if no other edit can beat the best repair so far.
  bool allowsTrivial = true;    ///< If true and every repair found loses behavior or adds a fault, the best of them is
                                ///< still proved and returned.
  bool listsAllGuesses = false; ///< If true, a guess is returned even beside a clearly better repair.
  /// Once the search has done this much work and has a repair that fixes all goals and loses no behavior, it tries only
  /// edits of lower weight than that repair.
  uint64_t maxWorkForHeavierEdits = UINT64_MAX;
};

struct EditSearchResult {
  /// The repairs, best first. If none is acceptable, this holds at most the best unacceptable one.
  std::vector<FoundRepair> repairs;
  uint64_t candidateCount = 0, refutedCount = 0, proofAttemptCount = 0, unacceptableCount = 0;
  uint64_t undecidedCount = 0; ///< The number of candidates whose proof reached a limit.
  bool hasTriedAllSingleEdits = false;
  std::set<unsigned> suspectLines; ///< The lines at which a single edit eliminates the original counterexample.
};

/// Runs the search with as many parallel jobs as the settings allow, and reports progress to the budget. The result
/// does not depend on the number of jobs.
EditSearchResult searchEdits(LoadedModel &original, llvm::StringRef file, EditJudge &judge,
                             const RepairSettings &settings, const EditSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_EDITSEARCH_H
