//===- LogSearch.h - The search over positions and states -----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
#define TENON_LIB_SERVICES_LOGS_LOGSEARCH_H

#include "Foresight.h"
#include "NeededSteps.h"
#include "ReachableStates.h"

namespace tenon::logs {

/// A state belongs to the layer of its first unexplained event. The search takes turns between a late layer, which
/// finds a run soon, and the first, which lets it forget the past and finds the states that cover others.
///
/// Once a layer is crowded, the search is guided. It drops or delays the states that Foresight finds doomed. It also
/// delays a state by the number of those in its layer that have the same locations, and goes back to earlier layers as
/// these delays grow. So it tries each set of pending calls before it tries all orders of one set. Neither changes the
/// verdict, or the first event that no run explains.
class LogSearch {
public:
  enum class Aim {
    LastSteps, ///< It stops at a run, and remembers only its end.
    WholeRun,
    AllStates ///< It finds states after the last event from which unseen steps lead to all others.
  };
  LogSearch(Subject &system, EventOrder &events, Aim wanted)
      : steps(system, events), subject(system), order(events), aim(wanted) {}

  void run(llvm::ArrayRef<Row> starts);
  /// Goes on from the survivors() of a search of earlier events.
  void resume(llvm::ArrayRef<NodeRef> starts);
  /// Begins in all reachable states. It forgets nothing until it has found the last of them.
  void runFromAnywhere();
  /// With Aim::AllStates, the states after the last event. The runs to them are cut down to about `past` steps.
  std::vector<NodeRef> survivors(size_t past = 12);
  /// The states that have got furthest.
  llvm::ArrayRef<NodeRef> furthest() const { return layers.back().nodes; }
  uint64_t explainedIn(const Row &state) const;

  /// So many events of a run are remembered at least.
  static constexpr uint64_t Remembered = 128;

  NeededSteps steps;
  NodeRef end; ///< The last state of a run that explains the log and violates nothing.
  NodeRef violatingEnd;
  bool isLogOver = false; ///< No event follows, so a state is an `end` only if endsWellInTurns() holds for it.
  NodeRef doubtfulEnd;    ///< The first state for which it did not.
  NodeRef best;           ///< The first of the furthest states with the most events.
  Budget::Limit limit = Budget::Limit::None;
  uint64_t states = 0;
  uint64_t mostStates = UINT64_MAX; ///< Beyond these, the search ends with Limit::States.
  bool hasDropped = false;          ///< Some states were left out, which get no further than the others.
  /// The log has named a variable late, so that states may have been merged which differ in it.
  bool isBlurred = false;
  bool hasLeftPipe = false; ///< It has not waited for more events, since all runs violate something.

private:
  uint64_t rankOf(const Row &state);
  void keepObserved();
  NodeRef nodeIfNew(const Row &state, uint64_t rank);
  uint32_t delayOf(const Node &node, const Row &state, Layer &layer) const;
  void insert(NodeRef node, const Row &state, uint64_t rank);
  void addStart(Row state, const Node *origin);
  void add(const NeededSteps::Successor &successor, Node &parent);
  bool mustPark(const Row &state);
  void releaseParked();
  std::optional<uint64_t> deadlineAfter(const NeededSteps::Successor &successor, uint64_t rank);
  void foresee(Node &node);
  void expand(Node &node, bool mayPutOff);
  void expandIn(size_t layer);
  size_t mostPromising() const;
  void takeTurn();
  void search();
  void forgetPast();

  Subject &subject;
  EventOrder &order;
  Aim aim;
  std::deque<Layer> layers{1};
  uint64_t firstRank = 0;
  uint64_t soundRank = 0;    ///< A run that violates nothing has come so far.
  std::deque<uint64_t> busy; ///< The ranks of layers that may have work, in ascending order.
  std::pair<uint64_t, uint64_t> bestProgress;
  llvm::SmallVector<NodeRef, 4> oldest; ///< The runs to these will be cut off next.
  /// These steps, with their parents, end violating runs with all events that a pipe has brought.
  std::vector<std::pair<NeededSteps::Successor, NodeRef>> parked;
  unsigned observedCount = 0;
  bool hasMerged = false, hasNamedLate = false;
  bool isGuided = false;
  int64_t credit = 1; ///< The first layer has its turn while this is positive.
  std::optional<Foresight> foresight;
  std::optional<ReachableStates> reachable; ///< It is there while more starts are to come.
  Row row;                                  ///< The state that is being expanded.
  StateKey key;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
