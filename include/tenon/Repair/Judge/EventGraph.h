//===- tenon/Repair/Judge/EventGraph.h - All runs of a program, as events -===//

#ifndef TENON_REPAIR_JUDGE_EVENTGRAPH_H
#define TENON_REPAIR_JUDGE_EVENTGRAPH_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Repair/Judge/RunEvents.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// The whole state space of one version of a model or of a C program. Its runs begin in state 0.
struct EventGraph {
  /// A source statement, whether or not it is reachable.
  struct Statement {
    std::string codeKey;         ///< A key that identifies the statement across edited versions of the program.
    std::string displayText;     ///< The user-visible text, as in "`n++` (line 4)".
    bool isListedInSteps = true; ///< True if executions of this statement are recorded in Step::statements.
  };

  /// The effect of an edge. Several edges may share one step.
  struct Step {
    ThreadSet threads = 0;
    llvm::SmallVector<EventId, 4> events = {};
    llvm::SmallVector<uint32_t, 1> statements = {};
    bool hasNoObservableWork = false; ///< True if the step does no work that another thread or a goal could observe.
    bool spawnsThread = false;        ///< True if the step starts a thread.
    bool isOptional = false; ///< True if the thread need not take the step, as for a crash or a spurious wakeup.
    /// True if the edge repeats the step of another edge from the same state, and so is not a separate nondeterministic
    /// choice.
    bool isDuplicateChoice = false;
    /// True if the step ends with an access that has a data race. If another thread runs between this step and the same
    /// thread's next one, it may cause damage that no goal detects.
    bool endsInRacyAccess = false;
  };

  struct Edge {
    StateId target = 0; ///< ErrorState if the step violates a goal.
    uint32_t step = 0;
  };

  struct State {
    size_t firstEdge = 0; ///< An index into `edges`. The state's edges end where those of the next state begin.
    ThreadSet endedOrIdleThreads = 0; ///< The threads that have ended or are idle.
    bool isProperTermination = false; ///< True if having no edges is termination rather than deadlock.
    bool isViolation = false;
    bool isQuiescent = false; ///< True if each thread has ended, is idle, or is at its initial location.
  };

  std::vector<State> states;
  std::vector<Edge> edges;
  std::vector<Step> steps;
  std::vector<Statement> statements;
  ThreadSet fairThreads = 0; ///< The threads that an infinite run must not starve.

  llvm::ArrayRef<Edge> edgesOf(StateId state) const {
    size_t first = states[state].firstEdge;
    size_t end = state + 1 < states.size() ? states[state + 1].firstEdge : edges.size();
    return llvm::ArrayRef(edges).slice(first, end - first);
  }
};

/// The conditions on how a passing run ends, besides having no violation.
struct PassingCriteria {
  bool mayDeadlock = false;
  bool allThreadsMustProgress = false; ///< If true, each thread must do observable work, be idle or have ended on a
                                       ///< run's cycle, even if it is never enabled.
};

/// Returns the states from which a run can terminate properly, or continue forever without starving a thread. The runs
/// that stay in these states are the *passing runs*. Takes O(edges + states log states) time.
llvm::BitVector passingStatesOf(const EventGraph &graph, PassingCriteria end);

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_EVENTGRAPH_H
