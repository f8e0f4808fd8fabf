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

/// Runs the explicit search on the compiled steps of a system. A first, unreduced phase gives a small system its exact
/// counts and its canonical shortest counterexample. A larger system is then searched again with state-space
/// reductions, a compressed store and several threads. The slow preparations for that (loop unrolling and symmetry
/// proofs) alternate with a search that does without them.
class FiniteSearch {
public:
  enum class Status { Running, Violated, Exhausted, GivenUp };

  struct Options {
    bool wantError = true, wantDeadlock = false;
    unsigned jobs = 1;
    StepPasses passes = StepPasses::all();
    bool hasUnreducedPhase = true;            ///< If false, the search starts with the reductions at once.
    DistributedSearch distributedSearch = {}; ///< If set, the distributed search that runs after the unreduced phase.
    bool mayUnrollLoops =
        true; ///< True if the reduction passes may unroll loops. A distributed search always unrolls them.
    bool isKnownToBeNontrivial = false; ///< True if an earlier search has shown that the system is not tiny.
    bool reportsBoundHit = false;       ///< True if the caller needs hitsBound().
    bool isUserQuestion = false; ///< True if the search answers the user's own question. An auxiliary search usually
                                 ///< ends within a few states.
    std::function<void(double)> onSymmetry =
        {}; ///< Receives the estimated factor by which symmetry reduces the number of states.
  };

  FiniteSearch(const ProgramSystem &system, Options options, const Budget &limits);

  /// Runs one slice of the search. Gives up if a state has millions of steps, a number overflows, or the states would
  /// take the memory that other engines need.
  Status advance();
  /// Searches to the end, or to about `maxStates` if that is not 0. The work charged to the budget does not depend on
  /// the number of jobs.
  Status runToEnd(uint64_t maxStates);
  /// After Status::GivenUp, returns true if the reason is that some steps could not be enumerated, and false if a limit
  /// was reached.
  bool hasOmittedSteps() const { return (unreducedStage || reducedStage) && currentStage().searchResult.isIncomplete; }

  /// Returns true if there are few enough states to describe them all in an invariant. With more states, building the
  /// invariant would take far longer than the search.
  bool isSmallEnoughForInvariant() const;
  const SearchStatistics &statistics() const { return latestStatistics; }
  size_t stateCount() const { return latestStatistics.states; }
  bool isReduced() const { return reducedStage && reducedStage->steps.appliesReduction(); }
  llvm::ArrayRef<Asymmetry> asymmetries() const { return failedSymmetryProofs; }
  /// Returns whether the model's `bound` declaration blocks some reachable step, or nullopt if that is unknown. It is
  /// known once the search has seen such a step, or has looked for one in all states.
  std::optional<bool> hitsBound() const;
  /// Returns the names of some variables that the monitor reads and that a step has changed.
  std::vector<std::string> changedMonitorVariables() const;
  bool reachesError() const { return (unreducedStage || reducedStage) && currentStage().searchResult.hasSeenError; }
  /// After Exhausted, returns true if the search has also shown that the system without its monitor reaches neither
  /// ERROR nor a deadlock.
  bool isErrorAndDeadlockFree() const;

  /// After Status::Violated, returns the counterexample, or nullopt if the budget runs out. If the task needs a short
  /// run, the result is the canonical shortest one (ProgramAnswer::run), unless a search without reductions
  /// would take too long to find it.
  std::optional<ProgramRun> counterexample(const Task &task);

private:
  struct Stage {
    Stage(const ProgramSystem &system, StepPlan given, const SafetyOptions &options, const Budget &limits, Work &done);
    /// Continues the search for about this many transitions.
    void advance(uint64_t transitions);
    /// Returns the number of transitions for the next call of advance(). That number grows with the search, because
    /// each call restarts the worker threads.
    uint64_t nextSliceSize(uint64_t least = 20'000) const;
    Status status() const;
    /// Returns the statistics, without the artificial state before the initial ones.
    SearchStatistics statistics() const;

    const ProgramSystem &searchedSystem;
    SafetyOptions safetyOptions;
    StepPlan plan;
    Budget budget; ///< A budget that runs out as soon as `steps` fails to enumerate some successor.
    CompiledSteps steps;
    StateSearch search;
    StepSearchResult searchResult;
  };

  const Stage &currentStage() const { return reducedStage ? *reducedStage : *unreducedStage; }
  SafetyOptions searchOptions(bool isLarge) const;
  const ProgramSystem &systemToSearch() const {
    return systemKeepingBoundHits && !hasSeenBoundHit ? *systemKeepingBoundHits : system;
  }
  void startStage(std::optional<Stage> &stage, const ProgramSystem &searched, StepPlan plan,
                  SafetyOptions safetyOptions);
  void startUnreducedStage();
  void chargeCompilation(Stage &stage);
  void advance(std::optional<Stage> &stage, uint64_t transitions);
  bool shouldStartReductions() const;
  void estimateListLengths();
  bool searchWithoutSlowPasses(const ProgramSystem &searched, Work due);
  std::optional<StepPlan> planWhileSearching(const ProgramSystem &searched);
  void startReducedStage();
  Status advance(bool inPortions);
  uint64_t maxStatesForShortestRun() const;

  const ProgramSystem &system;
  Options options;
  /// If Options::reportsBoundHit is set, a copy of the system that keeps the steps which the model's `bound` blocks.
  /// This copy is searched until one such step is seen.
  std::optional<ProgramSystem> systemKeepingBoundHits;
  uint64_t maxUnreducedStates; ///< The number of states after which the search switches to the reductions.
  ListRoom listCapacities;
  bool isSeekingShortestRun = false, hasSeenBoundHit = false;
  Work searchWork = 0; ///< The work that all stages have spent on searching, without compiling their steps.
  std::vector<Asymmetry> failedSymmetryProofs;
  Budget budget;
  std::optional<Stage> unreducedStage, reducedStage;
  SearchStatistics latestStatistics;
};

/// Returns the reachable values at each control state, by enumerating a system that a FiniteSearch has exhausted
/// without reductions. Returns nullopt if the budget runs out.
std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
