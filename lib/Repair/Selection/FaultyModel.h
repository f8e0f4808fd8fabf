//===- FaultyModel.h - The model that is repaired, and its goals ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
#define TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H

#include "Claims.h"
#include "GhostCode.h"
#include "ProcessRules.h"
#include "RegressionChecker.h"

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// A budget that ends with `outer`, or after some seconds. Unless `isTimed`, the seconds are converted to a work limit.
struct SubBudget : Budget {
  SubBudget(const Budget &outer, double seconds, bool isTimed) {
    inherit(outer);
    isTimed ? limitTo(seconds) : limitWork(static_cast<Work>(seconds * 1000) * WorkPerMillisecond);
  }
};

/// A goal that is rechecked in each edited version of the model, with its result in the faulty model.
struct TrackedGoal {
  RepairQuestion question;
  Verdict originalVerdict;
  bool wasVacuous;
  std::vector<BadRun> provedCounterexamples,
      recentCounterexamples; ///< The counterexamples found by full checks, and those found by the latest quick checks.

  bool isMaskedByProperties = false; ///< True for a deadlock that the system has only without its properties.

  std::string describeStillViolated() const { return "'" + question.statement() + "' stays violated"; }
};

/// A summary of a counterexample that refutes an edited version of the model.
struct Refutation {
  size_t depth = 0;    ///< The counterexample's length, or 0 if the version fails in the same way as before the edit.
  std::string logText; ///< A description, made only while repair logging is on.
};

/// What is known about a model before any edit. All parts of a repair for one goal share this object.
class FaultyModel {
public:
  /// With `editsOtherSide`, B is edited in `A simulates B`. All methods add their cost to `work`.
  FaultyModel(llvm::StringRef text, llvm::StringRef file, const RepairQuestion &goal, RepairSettings given,
              const Budget &budget, uint64_t &work, bool editsOtherSide = false);

  /// Checks the goals of the unedited file, and records their verdicts. Must be called first. `known`
  /// may supply the answer for the goal under repair.
  llvm::Error checkOriginalGoals(const Answer *known = nullptr);
  /// Returns true if the faulty model has the goal `asked`, but `version` does not. The definitions that the goal names
  /// may then be gone too.
  bool isGoalDropped(const RepairQuestion &asked, const Model &version) const;
  /// Parses and analyzes an edited text of the file.
  LoadedModel load(llvm::StringRef text) const { return {text, file, settings.sema, budget}; }

  // The next three accessors create their objects on first use. claimProver() requires checkOriginalGoals().
  ClaimProver &claimProver();
  const CodeItems &statementItems();
  const GhostCode &ghosts();

  /// Returns true if a single run to ERROR or to a deadlock is a counterexample to the question.
  bool isRefutableByRun(const RepairQuestion &asked) const;
  bool failsByErrorStep(const RepairQuestion &asked) const;
  bool failsOnlyByVacuity() const;
  bool goalReadsVariables() const;
  bool isUnbounded(llvm::StringRef system);
  /// Returns true if checking an edited version may need an SMT solver, and therefore a time limit. That is so if the
  /// system has an infinite type such as `int`, whose values an edit can make unbounded.
  bool mayNeedSolver(llvm::StringRef system) const;

  /// Stores the counterexample in `answer` for replay on later edits. With `takesValues`, also adds its inputs to
  /// `sampleInputValues`.
  void recordCounterexample(TrackedGoal &aim, const Answer &answer, bool takesValues);
  /// Quickly looks for a counterexample to a goal in an edited model. Replays `same`, the failure before the edit,
  /// first. If a different run fails, stores it in `found`.
  std::optional<Refutation> findCounterexample(TrackedGoal &aim, Lowering &lowering, BadRun *found = nullptr,
                                               const BadRun *same = nullptr);
  /// Sets Revision::addsFault if the edited model reaches one of the `avoidedTargets`. Returns false if a check is
  /// undecided.
  bool checkForbiddenTargets(Revision &revision, Lowering &lowering, const RepairSettings &how);
  /// Formats the actions of a run, or gives its length if it has none. The run may come from another model.
  std::string describeSteps(const Run &run) const;

  llvm::StringRef file;
  const RepairQuestion &goal;
  RepairQuestion question; ///< The same as `goal`, except that the two sides of a simulation are swapped if the right
                           ///< one is edited.
  RepairSettings settings,
      singleJobSettings; ///< `singleJobSettings` is `settings` with one job, for checks that already run in parallel.
  const Budget &budget;
  uint64_t &work;
  LoadedModel original;
  /// The answer to `goal` in the unedited file.
  Answer originalAnswer;
  std::vector<TrackedGoal>
      trackedGoals; ///< The goals to recheck in each edited version. The goal under repair comes first.
  std::vector<RepairQuestion> avoidedTargets; ///< The `reaches … expect violated` goals whose targets the faulty model
                                              ///< never reaches. A repair must not reach them either.
  /// The sample values for unbounded inputs.
  std::vector<Rational> sampleInputValues;
  RegressionChecker regressionChecker{original, settings, sampleInputValues, budget};
  std::optional<ProcessRules> processRules; ///< Set by checkOriginalGoals() if the goal is violated.

private:
  std::optional<Refutation> searchCounterexample(TrackedGoal &aim, Lowering &lowering, BadRun *found,
                                                 const BadRun *same);
  BadRun badRunOf(const Run &run, const RepairQuestion &asked) const;
  std::vector<uint64_t> threadScheduleOf(const Run &run, const std::string &system);

  std::optional<ClaimProver> cachedClaimProver;
  std::optional<CodeItems> codeItems;
  std::optional<GhostCode> ghostCode;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
