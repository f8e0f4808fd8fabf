//===- tenon/Repair/Judge/EventGraph.h - All runs of a program, as events -===//

#ifndef TENON_REPAIR_JUDGE_EVENTGRAPH_H
#define TENON_REPAIR_JUDGE_EVENTGRAPH_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Repair/Judge/RunEvents.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// The whole state space of one version of a model or of a C program. Its runs begin in state 0.
struct EventGraph {
  /// A statement of the text, whether or not it runs.
  struct Statement {
    std::string code;     ///< It is equal in all versions that have the statement.
    std::string text;     ///< A report shows this, as in "`n++` (line 4)".
    bool isListed = true; ///< The steps that run it say so.
  };

  /// What some edges do.
  struct Step {
    ThreadSet threads = 0;
    llvm::SmallVector<EventId, 4> events = {};
    llvm::SmallVector<uint32_t, 1> statements = {};
    bool onlyPolls = false;  ///< It does no work that another thread or a goal could notice.
    bool spawns = false;     ///< It starts a thread.
    bool isOptional = false; ///< Its thread need not take it, as is true of a crash or a spurious wakeup.
    bool isVariant = false;  ///< It stands for the same step as another edge of its state.
    /// It ends with an access that has a data race. Another thread that comes between this step and the next one of its
    /// own thread may cause damage that no goal notices.
    bool isRacy = false;
  };

  struct Edge {
    StateId target = 0; ///< It is ErrorState if the step violates a goal.
    uint32_t step = 0;
  };

  struct State {
    size_t firstEdge = 0;     ///< Its edges end where those of the next state begin.
    ThreadSet resting = 0;    ///< These threads have ended or are idle.
    bool isProperEnd = false; ///< It is no deadlock if the state has no edges.
    bool isViolation = false;
    bool isQuiescent = false; ///< Each thread rests, or stands where it began.
  };

  std::vector<State> states;
  std::vector<Edge> edges;
  std::vector<Step> steps;
  std::vector<Statement> statements;
  ThreadSet fairThreads = 0; ///< An endless run must not starve these threads.

  llvm::ArrayRef<Edge> edgesOf(StateId state) const {
    size_t first = states[state].firstEdge;
    size_t end = state + 1 < states.size() ? states[state + 1].firstEdge : edges.size();
    return llvm::ArrayRef(edges).slice(first, end - first);
  }
};

/// What a passing run needs besides having no violation.
struct PassingEnd {
  bool mayDeadlock = false;
  bool needsAllThreads = false; ///< On a cycle, each thread has to work or rest, even if it is never able to move.
};

/// Returns the states from which a run can end properly, or go on for ever without starving a thread. The runs that
/// stay among them are the *passing runs*. The time is O(edges + states log states).
llvm::BitVector passingStatesOf(const EventGraph &graph, PassingEnd end);

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_EVENTGRAPH_H
