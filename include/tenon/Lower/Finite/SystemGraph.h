//===- tenon/Lower/Finite/SystemGraph.h - The state graph of a system with finite data -===//
//
// Translates a whole system with finite data into one transition system. Its rules carry all that a question needs: the
// label with its values, the threads that move, and the conditions that change. So the liveness searches handle data
// without modification, and no component is enumerated in isolation.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FINITE_SYSTEMGRAPH_H
#define TENON_LOWER_FINITE_SYSTEMGRAPH_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/StateGraph.h"
#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

namespace tenon {

class Lowering;
struct SystemGraph;
class LivenessSteps;

/// What a question observes in a graph, and how the graph is built. The reductions preserve all that is observed.
struct GraphOptions {
  enum class ThreadObservation {
    Ignored,
    ForFairness, ///< Observes where each thread is enabled. A state in which no thread has to move gets a silent loop.
    ForStuckThreads, ///< Observes what each thread can still do without crashes.
  };
  ThreadObservation threadObservation = ThreadObservation::Ignored;
  std::vector<LabelId> observedLabels = {}; ///< The actions whose order is observed. They may name messages.
  std::vector<ir::ExprRef> observedConditions =
      {};                     ///< Conditions from bindCondition(). An undefined one counts as false.
  StepPasses reductions = {}; ///< The requested reductions. Those that would change an observation are skipped.
  uint64_t maxStates = UINT64_MAX;
  unsigned jobs = 1;
  /// Once the search has this many states, `acceptsSubgraph` is called on growing subgraphs. The first accepted
  /// subgraph is the result.
  uint64_t firstSubgraphSize = UINT64_MAX;
  std::function<bool(const SystemGraph &)> acceptsSubgraph = {};
  /// If set, replaces the default exploration, and returns the states that the graph is to have.
  std::function<StateGraph(LivenessSteps &)> exploreSubgraph = {};
  /// True if a run need never take a crash or restart, like a spurious wakeup. A state with no other steps then gets a
  /// silent self-loop. ThreadObservation::ForFairness does not need this, because a crash is not a move of a thread.
  bool crashesAreSpurious = false;
};

/// Returns true if a component of the system has `or crash` or `or restart`.
inline bool canCrash(const SystemModel &system) {
  return llvm::any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.component && leaf.component->crash; });
}

struct SystemGraph {
  /// A network of one component, with its origin. Each transition is one step of the system. If conditions are
  /// observed, or several initial states matter, an extra silent step at the start leads to each initial state.
  Network network;
  ThreadRoles threadRoles; ///< Indexed like the system's leaves, including those that are not threads.
  /// True if reductions have omitted states. Unless the graph reaches ERROR, it still has the same terminal strongly
  /// connected components (apart from their sizes) and the same runs (apart from unobserved steps).
  bool isReduced = false;
  /// True if the graph has only some states, and steps to the others lead to ERROR. Its cycles and terminal strongly
  /// connected components are those of the real system.
  bool isPartial = false;

  /// The label that replaces `originalLabel` on a step that makes some observed conditions true or false.
  struct ConditionChange {
    LabelId label, originalLabel;
    llvm::BitVector becameTrue, becameFalse;
  };
  std::vector<ConditionChange> conditionChanges;
  std::optional<LabelId> stutterRule; ///< The rule of the added silent loops, which are not steps of the system.
  Budget::Limit reachedLimit = Budget::Limit::None; ///< If a limit was reached, only `expandedStateCount` is valid.
  uint64_t expandedStateCount = 0;                  ///< The number of states whose successors were computed.
};

/// Builds the state graph from the compiled steps of `programs`, which is lowerSystem() of `system`. Takes about twice
/// the time of a deadlock search with as many states, and the memory of exploreAll(). `system` and `lowering` must
/// outlive the result, whose ThreadRoles::unblockedBeyondBound refers to them.
SystemGraph lowerToGraph(std::shared_ptr<const ProgramSystem> programs, const SystemModel &system,
                         const GraphOptions &view, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_FINITE_SYSTEMGRAPH_H
