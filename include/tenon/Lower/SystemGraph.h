//===- tenon/Lower/SystemGraph.h - Finite data for liveness ---------------===//
//
// A whole system with finite data as one transition system, whose rules say all that a question needs: the label with
// its values, the threads that move, and the conditions that change. So the searches for liveness serve data as they
// are, and no component is enumerated by itself.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_SYSTEMGRAPH_H
#define TENON_LOWER_SYSTEMGRAPH_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/StateGraph.h"
#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/Lower/FiniteProgram.h"

namespace tenon {

class Lowering;
struct SystemGraph;
class ViewedSteps;

/// What a question looks at in a graph. The passes leave all of that as it is.
struct GraphView {
  enum class Threads {
    Ignored,
    Fair,  ///< It matters where each thread is able to move. A state in which none is due gets a silent loop.
    Stuck, ///< It matters what each thread can still do without crashes.
  };
  Threads threads = Threads::Ignored;
  std::vector<LabelId> labels = {};         ///< The order of these actions matters. They may name values of channels.
  std::vector<ir::ExprRef> conditions = {}; ///< They come from bindCondition(). One that is undefined is false.
  StepPasses passes = {};                   ///< Of these, it uses those that the view allows.
  uint64_t maxStates = UINT64_MAX;
  unsigned jobs = 1;
  /// From this size on, `isEnough` is shown growing parts of the graph. The first that it accepts is the result.
  uint64_t firstPart = UINT64_MAX;
  std::function<bool(const SystemGraph &)> isEnough = {};
  /// If this is set, it explores the steps in its own way, and returns the states that the graph is to have.
  std::function<StateGraph(ViewedSteps &)> choosePart = {};
  /// Crashes and restarts get the role of spurious steps, which nothing forces. A state that has no other steps gets a
  /// silent loop. Threads::Fair does not need this, because a crash is no move of a thread.
  bool crashesAreSpurious = false;
};

/// Whether a component of the system has `or crash` or `or restart`.
inline bool canCrash(const SystemModel &system) {
  return llvm::any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.component && leaf.component->crash; });
}

struct SystemGraph {
  /// It has one component, with its origin. Each transition is one step of the system. If the view has conditions, or
  /// there are several initial states that matter, a silent step comes first, which leads to one of these.
  Network network;
  ThreadRoles threads; ///< Each leaf has its number here, also one that is no thread.
  /// The passes have left out states. The graph then has the same terminal sets up to their sizes, and the same runs
  /// up to the steps that the view does not see, as long as it has no ERROR.
  bool isReduced = false;
  /// It has only some states, and ERROR stands for the others. Its cycles and terminal sets are real.
  bool isPart = false;

  /// A step that changes conditions is seen as one of these labels, in place of its `plain` one.
  struct Change {
    LabelId label, plain;
    llvm::BitVector started, ended;
  };
  std::vector<Change> changes;
  std::optional<LabelId> rest; ///< This is the rule of the silent loops, which are no steps of the system.
  Budget::Limit limit = Budget::Limit::None; ///< After a limit, there is nothing but `expanded`.
  uint64_t expanded = 0;                     ///< The number of states whose steps were found.
};

/// Explores the compiled steps of `programs`, which lowerSystem() has made of `system`. It takes about twice the time
/// of a search for deadlock with as many states, and the memory of exploreAll(). ThreadRoles::freedBeyond refers to
/// `system` and `lowering`.
SystemGraph lowerToGraph(std::shared_ptr<const ProgramSystem> programs, const SystemModel &system,
                         const GraphView &view, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_SYSTEMGRAPH_H
