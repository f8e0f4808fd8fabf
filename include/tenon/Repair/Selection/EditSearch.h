//===- tenon/Repair/Selection/EditSearch.h - The search for edits ---------===//
//
// One search finds both repairs and grading hints. It tries synchronizations and the lightest edits first, screens each
// with a quick check, and proves those that pass in order of preference (docs/repair-reference.md). A *guess*, which is
// a repair without a proved claim about the behavior that it keeps, does not end the search. After the single edits,
// the search extends the few that come closest. TENON_LOG=repair logs the fate of each edit.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_EDITSEARCH_H
#define TENON_REPAIR_SELECTION_EDITSEARCH_H

#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Repair/Selection/Preferences.h"
#include "tenon/Repair/Selection/Versions.h"

#include <set>

namespace tenon {

/// A repaired text that has been parsed again and proved to satisfy the question.
struct FoundRepair {
  std::string text; ///< The whole file, with the `expect` clauses of its goals updated.
  struct Change {
    std::string definition, description;
    unsigned line = 0;          ///< 1-based.
    std::string condition = {}; ///< See ModelEdit::condition.
    EditKind kind = {};
  };
  std::vector<Change> changes;
  std::string editedText; ///< The file before the `expect` clauses were updated.
  RepairKind kind = RepairKind::Guess;
  std::vector<std::string> grounds; ///< The justification for `kind`. Empty while the repair's claim is unproved.
  std::vector<std::string> costs;   ///< What the repair makes worse, in whole sentences.
  std::string difference;           ///< How the repair behaves differently from the best one.
  RunCounts runs;
  bool counts = true;          ///< True if the repair is acceptable, because nothing has become worse.
  bool isFullyCompared = true; ///< True if the costs cover all states and values.
  std::optional<bool> certified;
  bool trustsTranslation = false; ///< See Answer::trustsTranslation.
};

/// A judge's findings about an edited text.
struct Assessment {
  enum class Outcome : uint8_t {
    Fails,      ///< The text fails in the same way as before the edit.
    FailsLater, ///< The text gets past the original failure, so another edit may help.
    Passes,     ///< A quick check has found no failure.
    Undecided,  ///< The proof reached a limit.
    Proved,
  };
  Outcome outcome = Outcome::Fails;
  bool losesBehavior = false;     ///< True if the system can no longer do something that it could do.
  bool addsFault = false;         ///< True if the edit introduces a new fault.
  bool changesQuestion = false;   ///< True if the goals hold only because the edit weakens them (QuestionChanges.h).
  uint32_t depth = 0;             ///< The number of actions before the failure, if the outcome is FailsLater.
  uint32_t violatedGoalCount = 0; ///< The number of other goals that are still violated.
  Preferences penalties = {};
  /// Why the text fails, or which other goals it violates. Filled only while repair logging is on.
  std::vector<std::string> notes = {};
};

/// The distance of a guess from the passing runs of the faulty model. Less is better.
struct RunDistance {
  bool changesThread = false; ///< True if some thread can no longer do its own actions of a passing run.
  size_t steps = 0;           ///< The average number of actions and stores to insert into or delete from a passing run.

  auto operator<=>(const RunDistance &) const = default;
};

/// A candidate repair: a text with one or more edits, and its assessment.
struct Revision : Assessment {
  FoundRepair repair;
  llvm::StringSet<> changed; ///< The definitions that are edited, or built from an edited one.
  unsigned weight = 0;
  std::optional<RunDistance> runDistance; ///< Measured only for a guess that could be among the best.
  bool addsLock = false;
  size_t statementSpan = 0;
  std::vector<std::string> slipActions; ///< The names of the actions that a slip (a small, evident mistake) concerns.
  std::string evidence;                 ///< See ModelEdit::evidence.
  llvm::SmallVector<EditKind, 3> kinds;
  /// `hasFoundCondition` is true if the last edit's condition comes from a game or from abduction.
  bool changesValues = false, hasFoundCondition = false;

  bool has(llvm::ArrayRef<EditKind> some) const {
    return llvm::any_of(kinds, [&](EditKind kind) { return llvm::is_contained(some, kind); });
  }
  bool isGuess() const { return repair.kind == RepairKind::Guess; }
  bool counts() const { return !losesBehavior && !addsFault && !changesQuestion; }
  /// Returns the remaining faults: the number of violated goals, and the sum of the other defects.
  auto faults() const {
    return std::pair(violatedGoalCount, penalties.missingActions + penalties.failures + penalties.lostWork);
  }
  bool isFlawless() const { return faults() == std::pair(0U, 0U); }
  auto size() const {
    return std::tuple(weight, penalties.suppliesNoMissingStep, statementSpan + penalties.misplacedSteps,
                      penalties.changedRuns);
  }
  /// Returns the sort key of repairs, where less is better. Unknown parts count in the repair's favor. Ties go to the
  /// more common kind of edit.
  auto rank() const { return std::tuple(faults(), isGuess(), runDistance.value_or(RunDistance()), size()); }
};

/// Supplies the search with edits, and evaluates them.
class EditJudge {
public:
  virtual ~EditJudge() = default;

  /// Returns the edits of `base`. Later calls refer to this model, which stays loaded meanwhile. Unless
  /// `withConditions` is set, the judge need not spend work on new conditions.
  virtual std::vector<ModelEdit> editsFor(LoadedModel &base, DefinitionGraph &mentions, bool withConditions) = 0;
  /// Returns only the synchronization edits, if they are much cheaper to find than all edits. Called before editsFor().
  virtual std::vector<ModelEdit> synchronizationsFor(LoadedModel &, DefinitionGraph &) { return {}; }
  /// Returns true if the failure is a race, for which only a synchronization edit can have a claim.
  virtual bool isRace() { return false; }
  /// Announces the edits that canHelp() may be asked about, so that the answers can be computed in parallel.
  virtual void prefetchEdits(llvm::ArrayRef<const ModelEdit *>) {}
  /// Returns true if the edit could affect the failure at all.
  virtual bool canHelp(const ModelEdit &) { return true; }
  /// Checks a version quickly. May run in a worker process, from which only the result comes back.
  virtual Assessment quickCheck(Lowering &version, const Revision &revision) = 0;
  /// Discards what quickCheck() has learned, so that later calls do not depend on which process ran the earlier ones.
  virtual void clearLearnedRuns() = 0;
  /// Records which behavior a FailsLater revision loses, and which runs it changes. May run in a worker process.
  virtual void assessLosses(Revision &) {}
  /// Proves the claim of a passing revision and sets its grounds, or demotes the revision to a guess.
  virtual void proveClaim(Revision &revision) { revision.repair.kind = RepairKind::Guess; }
  /// Returns true if proveClaim() can still succeed. If not, the claims of edits are ignored.
  virtual bool canProveClaims() { return false; }
  /// Returns true if passing runs are known. If not, guesses are ranked only by size.
  virtual bool knowsPassingRuns() { return false; }
  /// Compares a guess with the passing runs.
  virtual RunDistance runDistanceOf(const Revision &) { return {}; }
  /// Counts the sampled passing runs whose order of actions a synchronization rules out.
  virtual size_t countLostOrders(const Revision &) { return 0; }
  /// Proves or refutes a passing revision. If that stays undecided, it is called once more with `isPatient` set.
  virtual void prove(Revision &revision, bool isPatient) = 0;
  /// Announces the best repair so far, so that the work after the search can start in parallel.
  virtual void announceBest(const Revision &) {}
  /// Describes how a repair differs in behavior from a better one, if it does.
  virtual std::optional<std::string> difference(const Revision &, const Revision &) { return std::nullopt; }

  LockBalance locks; ///< The lock balance of the text whose edits are being tried.
  uint64_t work = 0; ///< Each call adds its work, in the units of StateSpace::work.
  /// True once an acceptable repair is known, so quickCheck() need not analyze unacceptable edits further.
  bool hasRepair = false;
  uint64_t maxStates = 0; ///< The state limit of each search or composition in quickCheck().
};

struct EditSearchOptions {
  unsigned alternatives = 1; ///< How many repairs are wanted.
  unsigned guesses = 1;      ///< See RepairSettings::guesses.
  unsigned maxEdits = 3;
  uint64_t maxWork = 0; ///< The work limit. The search ends earlier if no other edit can beat the best repair so far.
  bool allowsTrivial = true;    ///< If true and no repair is acceptable, the best unacceptable one is proved.
  bool listsAllGuesses = false; ///< If true, a guess is returned even beside a clearly better repair.
  /// After this much work, a repair that fixes all goals and loses no work is compared only with lighter edits.
  uint64_t workForRivals = UINT64_MAX;
};

struct EditSearchResult {
  /// The repairs, best first. If none is acceptable, this holds at most the best unacceptable one.
  std::vector<FoundRepair> repairs;
  uint64_t candidates = 0, refuted = 0, proved = 0, trivial = 0;
  uint64_t undecided = 0;          ///< The number of candidates whose proof reached a limit.
  bool triedAll = false;           ///< True if every single edit was tried.
  std::set<unsigned> suspectLines; ///< The lines of the single edits that get past the counterexample.
};

/// Runs the search with as many parallel jobs as the settings allow, and reports progress to the budget. The result
/// does not depend on the number of jobs.
EditSearchResult searchEdits(LoadedModel &original, llvm::StringRef file, EditJudge &judge,
                             const RepairSettings &settings, const EditSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_EDITSEARCH_H
