//===- FiniteSearch.h - Explicit search of programs with finite data ------===//

#ifndef TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
#define TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H

#include "tenon/Core/CompiledSteps/Asymmetry.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/CompiledSteps/SharedSteps.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

struct Task;

/// Runs the explicit search on the compiled steps of a system. The *opening* phase uses no reductions, so that a small
/// system gets its exact counts and its canonical run. A larger one is then searched with the reduction passes, the
/// compact store and threads. The slow passes (loop unrolling and symmetry proofs) alternate with a search without
/// them.
class FiniteSearch {
public:
  enum class Status { Running, Violated, Exhausted, GivenUp };

  struct Options {
    bool wantError = true, wantDeadlock = false;
    unsigned jobs = 1;
    StepPasses passes = StepPasses::all();
    bool hasOpeningPhase = true;              ///< If false, the opening phase is skipped.
    DistributedSearch distributedSearch = {}; ///< If set, the distributed search that runs after the opening.
    bool mayUnrollLoops = true;    ///< True if the passes may unroll loops. A distributed search always does.
    bool skipsQuickSearch = false; ///< True if an earlier search has shown that the system is not tiny.
    bool reportsBoundHit = false;  ///< True if the caller needs hitsBound().
    bool isUserQuestion =
        false; ///< True for the user's own question. An auxiliary one usually ends within a few states.
    std::function<void(double)> onSymmetry = {}; ///< Receives the estimated reduction factor of symmetry.
  };

  FiniteSearch(const ProgramSystem &system, Options options, const Budget &limits);

  /// Runs one slice of the search. Gives up if a state has millions of steps, a number overflows, or the states would
  /// take the memory that other engines need.
  Status advance();
  /// Searches to the end, or to about `maxStates` if that is not 0. The work charged to the budget does not depend on
  /// the number of jobs.
  Status finish(uint64_t maxStates);
  /// After GivenUp, returns true if steps were left out, and false if a limit was reached.
  bool isIncomplete() const { return (unreducedStage || reducedStage) && currentStage().searchResult.isIncomplete; }

  /// Returns true if there are few enough states to write an invariant. For more, that would take far longer than the
  /// search.
  bool isSmallForInvariant() const;
  const SearchStatistics &statistics() const { return counts; }
  size_t stateCount() const { return counts.states; }
  bool isReduced() const { return reducedStage && reducedStage->steps.reduces(); }
  llvm::ArrayRef<Asymmetry> asymmetries() const { return failedProofs; }
  /// Returns whether the `bound` cuts off a step. This is known once the search has seen one, or is exhausted and has
  /// looked for them.
  std::optional<bool> hitsBound() const;
  /// Returns the names of some variables that the monitor reads and that a step has changed.
  std::vector<std::string> changedMonitorVariables() const;
  bool reachesError() const { return (unreducedStage || reducedStage) && currentStage().searchResult.hasSeenError; }
  /// After Exhausted, returns true if the search has also shown that the system without its monitor reaches neither
  /// ERROR nor a deadlock.
  bool isErrorAndDeadlockFree() const;

  /// After Violated, returns the counterexample, or nullopt if the budget runs out. If the task needs a short run, it
  /// is canonical (ProgramAnswer::run) unless only the passes make it reachable in time.
  std::optional<ProgramRun> run(const Task &task);

private:
  struct Stage {
    Stage(const ProgramSystem &system, StepPlan given, const SafetyOptions &options, const Budget &limits, Work &done);
    /// Continues the search for about this many transitions.
    void advance(uint64_t transitions);
    /// Returns the size of the next slice. Slices grow, because each restarts the threads.
    uint64_t nextSliceSize(uint64_t least = 20'000) const;
    Status status() const;
    /// Returns the statistics, without the artificial state before the initial ones.
    SearchStatistics statistics() const;

    const ProgramSystem &searched;
    SafetyOptions safetyOptions;
    StepPlan plan;
    Budget budget; ///< A budget that runs out as soon as the compiled steps omit a step.
    CompiledSteps steps;
    StateSearch search;
    StepsSearch searchResult;
  };

  const Stage &currentStage() const { return reducedStage ? *reducedStage : *unreducedStage; }
  SafetyOptions searchOptions(bool isLarge) const;
  const ProgramSystem &systemToSearch() const {
    return systemWithCutSteps && !hasSeenCut ? *systemWithCutSteps : system;
  }
  void startStage(std::optional<Stage> &stage, const ProgramSystem &searched, StepPlan plan,
                  SafetyOptions safetyOptions);
  void startUnreducedStage();
  void chargeCompilation(Stage &stage);
  void advance(std::optional<Stage> &stage, uint64_t transitions);
  bool isOpeningOver() const;
  void guessLongestList();
  bool searchInterim(const ProgramSystem &searched, Work due);
  std::optional<StepPlan> planInTurns(const ProgramSystem &searched);
  void endOpening();
  Status advance(bool inPortions);
  uint64_t statesForShortestRun() const;

  const ProgramSystem &system;
  Options options;
  /// A copy of the system that keeps the steps which its `bound` cuts off, if these are to be detected. It is searched
  /// until one is seen.
  std::optional<ProgramSystem> systemWithCutSteps;
  uint64_t openingStateLimit; ///< The number of states after which the opening ends.
  ListRoom room;
  bool isShortening = false, hasSeenCut = false;
  Work searchWork = 0; ///< The work of all stages, without compilation.
  std::vector<Asymmetry> failedProofs;
  Budget budget;
  std::optional<Stage> unreducedStage, reducedStage;
  SearchStatistics counts;
};

/// Returns the reachable values at each control state, by enumerating a system that a FiniteSearch has exhausted
/// without reductions. Returns nullopt if the budget runs out.
std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
