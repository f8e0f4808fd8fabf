//===- FiniteSearch.h - States of finite data, one by one -------*- C++ -*-===//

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

/// Runs the search of processes on the compiled steps of a system. It opens with all steps, so that a small system has
/// its own counts and its canonical run. A larger one is then searched with the passes, the compact store and threads.
/// The passes that take long, which are copies of loops and proofs of symmetry, take turns with a search without them.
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
    bool notesBound = false;       ///< meetsBound() is wanted.
    bool isAsked = false;          ///< The user asks this. A side question mostly ends in its first states.
    std::function<void(double)> onSymmetry = {}; ///< As in Task.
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
  llvm::ArrayRef<Asymmetry> asymmetries() const { return failedProofs; }
  /// Whether the bound leaves out a step, if the search has seen one, or is exhausted and has looked for them.
  std::optional<bool> meetsBound() const;
  /// The names of some of the variables that the monitor reads and a step has changed.
  std::vector<std::string> changedForMonitor() const;
  bool reachesError() const { return (plain || large) && present().seen.hasSeenError; }
  /// Exhausted: whether it has also shown that the system without its monitor reaches neither ERROR nor a deadlock.
  bool isFaultless() const;

  /// Violated: the run. If the task needs a short one, it is canonical (ProgramAnswer::run) unless only the passes
  /// bring it within reach. Nullopt if the budget ends.
  std::optional<ProgramRun> run(const Task &task);

private:
  struct Stage {
    Stage(const ProgramSystem &system, StepPlan given, const SafetyOptions &options, const Budget &limits, Work &done);
    /// Goes on for about so many transitions.
    void advance(uint64_t transitions);
    /// Portions grow, because each starts the threads again.
    uint64_t portion(uint64_t least = 20'000) const;
    Status status() const;
    /// These leave out the state before the initial ones.
    SearchStatistics statistics() const;

    const ProgramSystem &searched;
    SafetyOptions how;
    StepPlan plan;
    Budget budget; ///< It ends as soon as the steps are incomplete.
    CompiledSteps steps;
    StateSearch search;
    StepsSearch seen;
  };

  const Stage &present() const { return large ? *large : *plain; }
  SafetyOptions searchOptions(bool isLarge) const;
  const ProgramSystem &systemToSearch() const { return withCuts && !hasSeenCut ? *withCuts : system; }
  void open(std::optional<Stage> &stage, const ProgramSystem &searched, StepPlan plan, SafetyOptions how);
  void openPlain();
  void payForCompiling(Stage &stage);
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
  /// The system with the steps that its bound cuts, if these are to be noted. It is searched until one is seen.
  std::optional<ProgramSystem> withCuts;
  uint64_t opening; ///< The opening ends after so many states.
  ListRoom room;
  bool isShortening = false, hasSeenCut = false;
  Work searchWork = 0; ///< Of all stages, without compiling.
  std::vector<Asymmetry> failedProofs;
  Budget budget;
  std::optional<Stage> plain, large;
  SearchStatistics counts;
};

/// What the values are at each place, by listing all states of a system that a FiniteSearch has exhausted without
/// reducing. Nullopt if the budget ends.
std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_FINITESEARCH_H
