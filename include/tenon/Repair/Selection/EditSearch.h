//===- tenon/Repair/Selection/EditSearch.h - The search for edits ---------===//
//
// Repairs and the hints of a grade are found by one search. It tries synchronization and the lightest edits first, and
// proves those that pass in the order of preference, which docs/repair.md explains. Where no single edit is enough, it
// goes on from the few that come closest. With TENON_LOG=repair, it says what becomes of each edit.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_EDITSEARCH_H
#define TENON_REPAIR_SELECTION_EDITSEARCH_H

#include "tenon/Repair/Selection/Behavior.h"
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
  bool loses = false;      ///< The system can no longer do something that it could do.
  bool harms = false;      ///< It has a new fault.
  bool needsClaim = false; ///< It gives up something that only a proved claim excuses.
  uint32_t depth = 0;      ///< It fails later, after so many actions.
  uint32_t unmended = 0;   ///< So many other goals are still violated.
  uint32_t flaws = 0;      ///< It counts ERROR, deadlock, stuck threads, and actions that are dead or lack a partner.
  double distance = 0;     ///< It differs in so many short runs from what it should be like.
  /// These say why it fails, or which other goals it violates. They are made only while repairs are logged.
  std::vector<std::string> notes = {};
};

/// A text with some edits.
struct Revision : Assessment {
  FoundRepair repair;
  llvm::StringSet<> changed; ///< These definitions have an edit, or are built from one that has.
  unsigned weight = 0;
  int familiarity = 0;
  size_t extent = 0;
  std::vector<std::string> exempt; ///< The claim does not speak of the actions with these words.
  std::string evidence;            ///< As in ModelEdit.
  llvm::SmallVector<EditKind, 3> kinds;
  bool changesValues = false, hasFoundCondition = false; ///< A game or abduction finds conditions.

  bool has(llvm::ArrayRef<EditKind> some) const {
    return llvm::any_of(kinds, [&](EditKind kind) { return llvm::is_contained(some, kind); });
  }
  bool isGuess() const { return repair.kind == RepairKind::Guess; }
  bool counts() const { return !loses && !harms && !(needsClaim && isGuess()); }
  /// This is the order of preference, the best first. Of two that are equal, the commoner kind of edit wins.
  auto rank() const { return std::tuple(unmended, flaws, isGuess(), weight, -familiarity, extent, distance); }
};

/// Says which edits there are, and what they achieve.
class EditJudge {
public:
  virtual ~EditJudge() = default;

  /// The edits of a text. The calls that follow are about this text, which stays loaded meanwhile.
  virtual std::vector<ModelEdit> editsFor(LoadedModel &base, Mentions &mentions) = 0;
  /// Whether an edit could change the failure at all.
  virtual bool canHelp(const ModelEdit &) { return true; }
  /// Takes a short look. It may run in a worker process, where all is lost but the result.
  virtual Assessment look(Lowering &version, const Revision &revision) = 0;
  /// Forgets what the looks have learned, so that the next ones do not depend on where the last ones ran.
  virtual void forget() = 0;
  /// Says of a text that fails later what it loses, and its distance.
  virtual void weigh(Revision &) {}
  /// Proves the claim of a text that passes and sets its grounds, or makes it a guess.
  virtual void vouch(Revision &revision) { revision.repair.kind = RepairKind::Guess; }
  /// Whether vouch() can still succeed. If not, the claims of edits are ignored.
  virtual bool canVouch() { return false; }
  /// Decides a text that passes. If that stays undecided, it is asked once more, with patience.
  virtual void prove(Revision &revision, bool isPatient) = 0;
  /// Says how a repair differs in behavior from a better one, if it does.
  virtual std::optional<std::string> difference(const Revision &, const Revision &) { return std::nullopt; }

  uint64_t work = 0;      ///< Each call adds its work, in the units of StateSpace::work.
  uint64_t maxStates = 0; ///< A search or composition in a look ends after so many states.
};

struct EditSearchOptions {
  unsigned alternatives = 1; ///< How many repairs are wanted.
  unsigned maxEdits = 3;
  uint64_t maxWork = 0;     ///< With a repair in hand, the search gives up much earlier.
  bool takesTrivial = true; ///< Without a repair that counts, the best of the others is proved.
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
