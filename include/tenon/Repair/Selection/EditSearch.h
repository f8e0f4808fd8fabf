//===- tenon/Repair/Selection/EditSearch.h - The search for edits ---------===//
//
// Repairs and the hints of a grade are found by one search. It tries synchronization and the lightest edits first, and
// proves those that pass in the order of preference, which docs/repair-reference.md explains. A guess does not end it.
// After the single edits it goes on from the few that come closest. With TENON_LOG=repair, it says what becomes of each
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

/// A repaired text that has been parsed again and proved to satisfy the question.
struct FoundRepair {
  std::string text; ///< The whole file. Its goals expect what holds now.
  struct Change {
    std::string definition, description;
    unsigned line = 0;          ///< From 1.
    std::string condition = {}; ///< As in ModelEdit.
    EditKind kind = {};
  };
  std::vector<Change> changes;
  std::string editedText; ///< This is the text before its goals were made to expect what holds.
  RepairKind kind = RepairKind::Guess;
  std::vector<std::string> grounds; ///< As in RepairReport::Alternative. A claim has none until it is proved.
  std::vector<std::string> costs;   ///< Whole sentences.
  std::string difference;           ///< As in RepairReport::Alternative.
  RunCounts runs;
  bool counts = true;     ///< Nothing has become worse.
  bool isCompared = true; ///< The costs are about all states and values.
  std::optional<bool> certified;
  bool isAfterTranslation = false; ///< As in Answer.
};

/// What a judge has found out about a text.
struct Assessment {
  enum class Outcome : uint8_t {
    Fails,      ///< It fails as the text before the edit did.
    FailsLater, ///< It gets past that failure, so that another edit may help.
    Passes,     ///< A short look has found no failure.
    Undecided,  ///< A proof has not ended.
    Proved,
  };
  Outcome outcome = Outcome::Fails;
  bool loses = false;           ///< The system can no longer do something that it could do.
  bool harms = false;           ///< It has a new fault.
  bool changesQuestion = false; ///< It meets the goals only because it asks for less (QuestionChanges.h).
  uint32_t depth = 0;           ///< It fails later, after so many actions.
  uint32_t unmended = 0;        ///< So many other goals are still violated.
  Preferences against = {};
  /// These say why it fails, or which other goals it violates. They are made only while repairs are logged.
  std::vector<std::string> notes = {};
};

/// Says how far a guess is from the passing runs of the faulty model. Less is better.
struct Departure {
  bool changesThread = false; ///< Some thread can no longer do its own actions of a passing run.
  size_t steps = 0;           ///< On average, so many actions and stores have to be put into a passing run or left out.

  auto operator<=>(const Departure &) const = default;
};

/// A text with some edits.
struct Revision : Assessment {
  FoundRepair repair;
  llvm::StringSet<> changed; ///< These definitions have an edit, or are built from one that has.
  unsigned weight = 0;
  std::optional<Departure> departure; ///< It is measured when a guess could be among the best.
  bool addsLock = false;
  size_t extent = 0;
  std::vector<std::string> exempt; ///< A slip concerns the actions with these words.
  std::string evidence;            ///< As in ModelEdit.
  llvm::SmallVector<EditKind, 3> kinds;
  bool changesValues = false, hasFoundCondition = false; ///< A game or abduction finds conditions.

  bool has(llvm::ArrayRef<EditKind> some) const {
    return llvm::any_of(kinds, [&](EditKind kind) { return llvm::is_contained(some, kind); });
  }
  bool isGuess() const { return repair.kind == RepairKind::Guess; }
  bool counts() const { return !loses && !harms && !changesQuestion; }
  /// What is still wrong with it.
  auto faults() const { return std::pair(unmended, against.missingActions + against.failures + against.lostWork); }
  bool isFlawless() const { return faults() == std::pair(0U, 0U); }
  auto size() const {
    return std::tuple(weight, against.tiesNoLooseEnd, extent + against.misplacedSteps, against.changedRuns);
  }
  /// This is the order of repairs, the best first. What is not yet known counts in their favor. Of two that are equal,
  /// the commoner kind of edit wins.
  auto rank() const { return std::tuple(faults(), isGuess(), departure.value_or(Departure()), size()); }
};

/// Says which edits there are, and what they achieve.
class EditJudge {
public:
  virtual ~EditJudge() = default;

  /// The edits of a text. The calls that follow are about this text, which stays loaded meanwhile. Without
  /// `withConditions`, the judge need not spend work on new conditions.
  virtual std::vector<ModelEdit> editsFor(LoadedModel &base, Mentions &mentions, bool withConditions) = 0;
  /// The synchronizations among them, if these are much cheaper to find than all edits. It is asked first.
  virtual std::vector<ModelEdit> synchronizationsFor(LoadedModel &, Mentions &) { return {}; }
  /// Whether the failure is a race, for which only a synchronization can have a claim.
  virtual bool isRace() { return false; }
  /// Announces edits that canHelp() may be asked about, so that it can find its answers side by side.
  virtual void expectEdits(llvm::ArrayRef<const ModelEdit *>) {}
  /// Whether an edit could change the failure at all.
  virtual bool canHelp(const ModelEdit &) { return true; }
  /// Takes a short look. It may run in a worker process, where all is lost but the result.
  virtual Assessment look(Lowering &version, const Revision &revision) = 0;
  /// Forgets what the looks have learned, so that the next ones do not depend on where the last ones ran.
  virtual void forget() = 0;
  /// Says of a text that fails later what it loses, and which runs it changes. Like a look, it may run in a worker.
  virtual void weigh(Revision &) {}
  /// Proves the claim of a text that passes and sets its grounds, or makes it a guess.
  virtual void vouch(Revision &revision) { revision.repair.kind = RepairKind::Guess; }
  /// Whether vouch() can still succeed. If not, the claims of edits are ignored.
  virtual bool canVouch() { return false; }
  /// Whether passing runs are known. If not, only their size orders the guesses.
  virtual bool hasGoodRuns() { return false; }
  /// Compares a guess with the passing runs.
  virtual Departure departureOf(const Revision &) { return {}; }
  /// Counts the passing runs of a sample whose order of actions a synchronization rules out.
  virtual size_t countLostOrders(const Revision &) { return 0; }
  /// Decides a text that passes. If that stays undecided, it is asked once more, with patience.
  virtual void prove(Revision &revision, bool isPatient) = 0;
  /// Announces the best repair so far, so that what follows the search can begin beside it.
  virtual void expectWinner(const Revision &) {}
  /// Says how a repair differs in behavior from a better one, if it does.
  virtual std::optional<std::string> difference(const Revision &, const Revision &) { return std::nullopt; }

  LockBalance locks;      ///< It is about the text whose edits are being tried.
  uint64_t work = 0;      ///< Each call adds its work, in the units of StateSpace::work.
  bool hasRepair = false; ///< One that counts is in hand, so a look need not say more about an edit that does not.
  uint64_t maxStates = 0; ///< A search or composition in a look ends after so many states.
};

struct EditSearchOptions {
  unsigned alternatives = 1; ///< How many repairs are wanted.
  unsigned guesses = 1;      ///< As in RepairSettings.
  unsigned maxEdits = 3;
  uint64_t maxWork = 0;     ///< The search ends earlier if no other edit can beat the repair in hand.
  bool takesTrivial = true; ///< Without a repair that counts, the best of the others is proved.
  bool listsAll = false;    ///< A guess is returned even beside a repair that is clearly better.
  /// After so much work, a repair that mends all goals and loses no work only has to face lighter edits.
  uint64_t workForRivals = UINT64_MAX;
};

struct EditSearchResult {
  /// The best repair comes first. If no repair counts, this holds at most the best of those that do not.
  std::vector<FoundRepair> repairs;
  uint64_t candidates = 0, refuted = 0, proved = 0, trivial = 0;
  uint64_t undecided = 0;      ///< Candidates that might have been repairs.
  bool triedAll = false;       ///< No single edit was left untried.
  std::set<unsigned> suspects; ///< The lines of the single edits that get past the counterexample.
};

/// Searches with the jobs of the settings, and tells the budget of its progress. The result does not depend on the
/// jobs.
EditSearchResult searchEdits(LoadedModel &original, llvm::StringRef file, EditJudge &judge,
                             const RepairSettings &settings, const EditSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_EDITSEARCH_H
