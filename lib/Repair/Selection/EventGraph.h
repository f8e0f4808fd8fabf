//===- EventGraph.h - All runs of a system, as events ---------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EVENTGRAPH_H
#define TENON_LIB_REPAIR_SELECTION_EVENTGRAPH_H

#include "EventRecorder.h"
#include "GoodRuns.h"
#include "Scenario.h"

namespace tenon {

/// Says as what an event counts in a comparison. It is tau for one that does not count.
using EventView = llvm::function_ref<EventId(EventId)>;

struct RunChoice {
  bool onlyGood = false;
  /// A thread that has moved goes on until it has to wait, rests, or all threads are between two rounds.
  bool onlyUninterrupted = false;
  bool yields = false; ///< It also lets the others go on behind each action, and wherever it has a choice.
  /// The events of a step may come in any order, unless they are many. So an `atomic` block can follow its statements.
  bool inAnyOrder = false;
};

/// A system that has been explored whole.
class EventGraph {
public:
  /// Returns nothing if the system has too many states or values. It adds to `work` in any case.
  static std::optional<EventGraph> explore(llvm::StringRef system, Lowering &lowering, SpaceOptions options,
                                           RunEvents &events, uint64_t &work);

  /// It has to be called before good runs are asked for.
  void findGoodStates(GoodEnding ending) { good = goodStatesOf(*space, count, ending); }
  bool hasGoodRuns() const { return good[0]; }
  /// Returns some of the runs, in which a step with several events has become a chain of transitions.
  Lts runs(EventView view, RunChoice choice = {}) const;
  /// The system and the model are those that were explored.
  Scenario scenarioOf(RunChoice choice, llvm::StringRef system, const Model &model) const;
  /// The actions that a good run can do again and again.
  llvm::DenseSet<LabelId> recurringActions() const;

  std::shared_ptr<EventRecorder> recorder;

private:
  using Turn = std::pair<StateId, uint64_t>; ///< It has a state, and the threads that are in the middle of their work.

  /// Visits the steps with which the chosen runs go on. The next turn of a step to ERROR means nothing.
  void forEachStep(Turn turn, RunChoice choice, llvm::function_ref<void(const SpaceEdge &, Turn next)> visit) const;

  RunEvents *events = nullptr;
  std::unique_ptr<StateSpace> space;
  StateId count = 0;
  llvm::BitVector good;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EVENTGRAPH_H
