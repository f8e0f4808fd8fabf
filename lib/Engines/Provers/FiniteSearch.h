//===- FiniteSearch.h - States of finite data, one by one -------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
#define TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H

#include "tenon/Core/CompiledSteps/Asymmetry.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/SharedSteps.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// Runs the search of processes on the compiled steps of a system. It opens with all steps, so that a small system has
/// its own counts and its canonical run. A larger one is then searched with the passes, the compact store and threads.
class FiniteSearch {
public:
  enum class Status { Running, Violated, Exhausted, GivenUp };

  struct Options {
    bool wantError = true, wantDeadlock = false;
    unsigned jobs = 1;
    StepPasses passes = StepPasses::all();
    bool opens = true;             ///< Otherwise it begins with the passes.
    SharedStepsSearch shared = {}; ///< If it is set, it does the search after the opening.
    bool makesCopies = true;       ///< The passes may write loops out. A shared search always does.
    bool hasHadGlance = false;     ///< An earlier search has shown that the system is not tiny.
  };

  FiniteSearch(const ProgramSystem &system, Options options, const Budget &limits);

  /// Takes a portion of steps. Gives up where a state has millions of them, a number does not fit, or the states would
  /// take the memory that other engines need.
  Status advance();
  /// Searches to the end, or to about `maxStates` if that is not 0. What it tells the budget does not depend on the
  /// jobs.
  Status finish(uint64_t maxStates);
  /// After GivenUp: whether it has left out steps. Otherwise it has reached a limit.
  bool isIncomplete() const { return (plain || large) && present().seen.isIncomplete; }

  /// Writing an invariant of more states takes many times as long as the search, and nobody reads it.
  bool isDescribable() const;
  const SearchStatistics &statistics() const { return counts; }
  size_t stateCount() const { return counts.states; }
  bool isReduced() const { return large && large->steps.reduces(); }
  llvm::ArrayRef<Asymmetry> asymmetries() const {
    return large ? asymmetriesOf(large->plan) : llvm::ArrayRef<Asymmetry>();
  }
  bool reachesError() const { return (plain || large) && present().seen.hasSeenError; }
  /// Exhausted: whether it has also shown that the system without its monitor reaches neither ERROR nor a deadlock.
  bool isFaultless() const;

  /// Violated: the run, which is canonical (ProgramAnswer::run) unless only the passes bring it within reach. Nullopt
  /// if the budget ends.
  std::optional<ProgramRun> run();

private:
  struct Stage {
    Stage(const ProgramSystem &system, StepPlan given, const SafetyOptions &options, const Budget &limits);
    /// Without portions, the threads never pause.
    void advance(bool inPortions);
    Status status() const;
    /// These leave out the state before the initial ones.
    SearchStatistics statistics() const;

    StepPlan plan;
    Work work = 0;
    Budget budget; ///< It ends as soon as the steps are incomplete.
    CompiledSteps steps;
    StateSearch search;
    StepsSearch seen;
  };

  const Stage &present() const { return large ? *large : *plain; }
  SafetyOptions searchOptions(bool isLarge) const;
  void open(std::optional<Stage> &stage, StepPlan plan, bool isLarge);
  void openPlain() { open(plain, planSteps(system, {}), /*isLarge=*/false); }
  void advance(std::optional<Stage> &stage, bool inPortions);
  bool isOpeningOver() const;
  void endOpening();
  Status advance(bool inPortions);

  const ProgramSystem &system;
  Options options;
  uint64_t opening;    ///< The opening ends after so many states.
  unsigned listLength; ///< For StepPlan::listLength. It grows whenever it turns out to be too small.
  bool isShortening = false;
  Budget budget;
  std::optional<Stage> plain, large;
  SearchStatistics counts;
};

/// What the values are at each place, by listing all states of a system that a FiniteSearch has exhausted without
/// reducing. Nullopt if the budget ends.
std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
