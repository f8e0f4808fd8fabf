//===- FiniteSearch.h - States of finite data, one by one -------*- C++ -*-===//

#ifndef TENON_LIB_SYMBOLIC_FINITESEARCH_H
#define TENON_LIB_SYMBOLIC_FINITESEARCH_H

#include "tenon/Program/CompiledSteps.h"
#include "tenon/Symbolic/ProgramChecker.h"

namespace tenon {

/// Runs the search of processes on the compiled steps of a system. It opens with all steps, so that a small system has
/// its own counts and its canonical run. A larger one is then searched with the passes, the compact store and threads.
class FiniteSearch {
public:
  enum class Status { Running, Violated, Exhausted, GivenUp };

  /// The opening ends after so many states.
  FiniteSearch(const ProgramSystem &system, const ProgramCheckOptions &options, uint64_t opening, const Budget &limits);

  /// Takes a portion of steps. Gives up where a state has millions of them, a number does not fit, or the states would
  /// take the memory that other engines need.
  Status advance();

  const SearchStatistics &statistics() const { return counts; }
  size_t stateCount() const { return counts.states; }
  bool isReduced() const { return large && large->steps.reduces(); }
  bool reachesError() const { return present().search.hasSeenError(); }
  /// Exhausted: whether it has also shown that the system without its monitor reaches neither ERROR nor a deadlock.
  bool isFaultless() const;

  /// Violated: the run, which is canonical (ProgramAnswer::run) unless only the passes bring it within reach. Nullopt
  /// if the budget ends.
  std::optional<ProgramRun> run();

private:
  struct Stage {
    Stage(const ProgramSystem &system, StepPlan plan, const SafetyOptions &options, const Budget &budget)
        : steps(system, std::move(plan), options.wantError), search(steps, options, budget) {}
    Status advance();
    /// These leave out the state before the initial ones.
    SearchStatistics statistics() const;

    CompiledSteps steps;
    StateSearch search;
    Status status = Status::Running;
  };

  const Stage &present() const { return large ? *large : *plain; }
  SafetyOptions searchOptions(bool isLarge) const;
  void endOpening();

  const ProgramSystem &system;
  const ProgramCheckOptions &options;
  uint64_t opening;
  Budget budget;
  std::optional<Stage> plain, large;
  SearchStatistics counts;
};

/// What the values are at each place, by listing all states of a system that a FiniteSearch has exhausted without
/// reducing. Nullopt if the budget ends.
std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_SYMBOLIC_FINITESEARCH_H
