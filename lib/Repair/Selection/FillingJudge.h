//===- FillingJudge.h - Whether a filling meets the goals -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// The defects of a model whose holes (`??`) have been filled, whether or not a goal asks about them.
struct FillingFlaws {
  size_t faultCount = 0;    ///< The number of faults found: ERROR, deadlock, and each stuck thread.
  size_t deadCodeCount = 0; ///< The number of actions and statements that cannot happen.
  /// The number of actions that can happen. It complements `deadCodeCount`, which misses actions that drop out of the
  /// alphabet.
  size_t possibleActionCount = 0;
  std::vector<std::string> descriptions;

  auto rank() const {
    return std::pair(faultCount, static_cast<int64_t>(deadCodeCount) - static_cast<int64_t>(possibleActionCount));
  }
};

class FillingJudge {
public:
  /// `draft` is the model with its holes filled by any texts that compile. `settings` must hold the draft's label
  /// table.
  FillingJudge(LoadedModel &draft, const RepairSettings &settings, const Budget &budget);

  /// Returns true if a known counterexample or a short search shows a run to ERROR or a deadlock that a goal forbids.
  bool hasBadRun(Lowering &version);
  /// Returns true if the version has an error, or if the checker refutes one of the goals that hasBadRun() does not
  /// cover, within the version's limits. Always false if the data is unbounded.
  bool violatesOtherGoal(Lowering &version);
  SpaceOptions optionsFor(const std::string &system, bool showsStores = false) const;
  /// Returns a state space for each of the `systems`. A space is null if it hit a limit.
  std::vector<std::unique_ptr<StateSpace>> spacesOf(Lowering &version, bool showsStores = true) const;
  void addFlaws(StateSpace &space, FillingFlaws &flaws);
  /// Parses the filled model `text`, and decides with limited work whether it meets all goals.
  Verdict prove(llvm::StringRef text, llvm::StringRef file);
  /// Checks all goals. The result has only the overall verdict and the outcome of certification.
  Answer checkAllGoals(LoadedModel &filled, bool certifies);
  /// Returns the statement of the goal that has ruled out the most fillings, or an empty string if none has.
  std::string mostOftenViolatedGoal() const;
  /// Returns true if the model has a goal for `question` with the clause `expect violated`.
  bool expectsViolation(const RepairQuestion &question) const;
  /// Returns the verdict that the model's goals expect for `question`. If they disagree, as with a `repair` goal beside
  /// a check with `expect violated`, returns Holds.
  Verdict expectedVerdictOf(const RepairQuestion &question) const;

  std::vector<RepairQuestion> questions;
  std::vector<std::string> systems;
  uint64_t work = 0; ///< The work done, in the units of StateSpace::work.

private:
  struct TrackedGoal {
    RepairQuestion question;
    bool isRefutableByRun;
    std::vector<Rational> sampleInputValues;
    std::vector<BadRun> counterexamples = {};
  };

  bool hasBadRun(TrackedGoal &aim, Lowering &version);

  const Model &model;
  RepairSettings settings;
  const Budget &budget;
  std::vector<TrackedGoal>
      trackedGoals; ///< The goals to check. The one that most recently refuted a filling comes first.
  std::map<std::string, std::vector<Rational>> sampleValuesBySystem;
  std::map<std::string, uint64_t> refutationCountByGoal;
  bool hasUnboundedData = false;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FILLINGJUDGE_H
