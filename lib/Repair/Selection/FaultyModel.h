//===- FaultyModel.h - The model that is repaired, and its goals ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
#define TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H

#include "Claims.h"
#include "GhostCode.h"
#include "Regret.h"

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

// The limits of the search. Work is in the units of StateSpace::work, a few million of which take a second.
constexpr uint64_t QuickCheckWork = 30'000; ///< The limit for a quick check of one version.
constexpr uint64_t ProofWork = 1'500'000;   ///< The limit for comparing a proved version with the faulty model.
constexpr double ProofSeconds = 2; ///< The time for a first proof attempt, since a solver does not count its work.

/// A budget that ends with `outer`, or after some seconds. Unless `isTimed`, the seconds are converted to a work limit.
struct SubBudget : Budget {
  SubBudget(const Budget &outer, double seconds, bool isTimed) {
    inherit(outer);
    isTimed ? limitTo(seconds) : limitWork(static_cast<Work>(seconds * 1000) * WorkPerMillisecond);
  }
};

/// A question that is checked in each version of the model, with its result in the faulty model.
struct Aim {
  RepairQuestion question;
  Verdict before;
  bool wasVacuous;
  std::vector<BadRun> known, recentRuns; ///< The counterexamples from proofs, and those from the latest quick checks.

  std::string describeStillViolated() const { return "'" + question.statement() + "' stays violated"; }
};

/// A counterexample that is known or quickly found.
struct Refutation {
  size_t depth = 0;    ///< The run's length, or 0 if the version fails as the text before the edit did.
  std::string logText; ///< A description, made only while repair logging is on.
};

/// What is known about a model before any edit. All parts of a repair for one goal share this object.
class FaultyModel {
public:
  /// With `editsOtherSide`, B is edited in `A simulates B`. All calls on this object add to `work`.
  FaultyModel(llvm::StringRef text, llvm::StringRef file, const RepairQuestion &goal, RepairSettings given,
              const Budget &budget, uint64_t &work, bool editsOtherSide = false);

  /// Answers the questions of the unedited file. Must be called first.
  llvm::Error prepare(const Answer *known = nullptr);
  /// Returns true if `version` no longer has the goal that asks this question. The definitions that the goal names may
  /// then be gone too.
  bool isGoalDropped(const RepairQuestion &asked, const Model &version) const;
  /// Reads another version of the file.
  LoadedModel load(llvm::StringRef text) const { return {text, file, settings.sema, budget}; }

  // These are created on first use. claims() requires prepare().
  ClaimProver &claims();
  const CodeItems &statementItems();
  const GhostCode &ghosts();

  /// Returns true if a single run to ERROR or to a deadlock is a counterexample to the question.
  bool isRefutableByRun(const RepairQuestion &asked) const;
  bool failsByErrorStep(const RepairQuestion &asked) const;
  bool isOnlyVacuous() const;
  bool goalReadsVariables() const;
  bool isUnbounded(llvm::StringRef system);
  /// Returns true if a version may need a solver, which only a time limit stops. An edit can make any `int` unbounded.
  bool mayNeedSolver(llvm::StringRef system) const;

  /// Remembers the counterexample of a proof and, with `takesValues`, uses its input values as samples.
  void recordCounterexample(Aim &aim, const Answer &answer, bool takesValues);
  /// Looks for a counterexample, first by replaying `same`. If it finds a different run, it stores that in `found`.
  std::optional<Refutation> refute(Aim &aim, Lowering &lowering, BadRun *found = nullptr, const BadRun *same = nullptr);
  /// Marks a revision that reaches a forbidden target. Returns false if that is not decided.
  bool checkTargets(Revision &revision, Lowering &lowering, const RepairSettings &how);
  /// Formats the actions of a run, or gives its length if it has none.
  std::string describeSteps(const Run &run) const;

  llvm::StringRef file;
  const RepairQuestion &goal;
  RepairQuestion question; ///< The goal, with the edited side as its system.
  RepairSettings settings,
      singleJobSettings; ///< `singleJobSettings` is `settings` with one job, for checks that already run in parallel.
  const Budget &budget;
  uint64_t &work;
  LoadedModel original;
  /// The answer to `goal` in the unedited file.
  Answer originalAnswer;
  std::vector<Aim> aims;                      ///< The question under repair comes first.
  std::vector<RepairQuestion> avoidedTargets; ///< The forbidden targets that the faulty model avoids.
  /// The sample values for unbounded inputs.
  std::vector<Rational> numbers;
  Regret regret{original, settings, numbers, budget};

private:
  BadRun badRunOf(const Run &run, const RepairQuestion &asked) const;
  std::vector<uint64_t> threadScheduleOf(const Run &run, const std::string &system);

  std::optional<ClaimProver> prover;
  std::optional<CodeItems> codeItems;
  std::optional<GhostCode> ghostCode;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAULTYMODEL_H
