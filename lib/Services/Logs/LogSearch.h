//===- LogSearch.h - The search for a run that explains a log -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
#define TENON_LIB_SERVICES_LOGS_LOGSEARCH_H

#include "Lookahead.h"
#include "ReachableStates.h"
#include "StubbornSuccessors.h"

namespace tenon::logs {

/// Searches for a run that explains a log. A state belongs to the Layer of its first unexplained event. The search
/// alternates between a late layer, which finds a run soon, and the first, which lets it discard the past and finds the
/// states that subsume others.
///
/// Once a layer is crowded, the search becomes guided. It drops or delays the states that `Lookahead` finds doomed. It
/// also delays a state by the number of those in its layer that have the same locations, and returns to earlier layers
/// as these delays grow. So it tries each set of pending calls before it tries all orders of one set. Neither heuristic
/// changes the verdict, or the first event that no run explains.
class LogSearch {
public:
  enum class Aim {
    LastSteps, ///< Stop at the first run, and remember only its end.
    WholeRun,
    AllStates ///< Find states after the last event from which unlogged steps lead to all others.
  };
  LogSearch(Subject &system, EventOrder &events, Aim wanted)
      : steps(system, events), subject(system), order(events), aim(wanted) {}

  void run(llvm::ArrayRef<Row> starts);
  /// Continues from the finalStates() of a search of earlier events.
  void resume(llvm::ArrayRef<NodeRef> starts);
  /// Starts from all reachable states. Discards no past until it has found the last of them.
  void runFromAnywhere();
  /// Returns the states after the last event, for Aim::AllStates. Their runs are truncated to about `past` steps.
  std::vector<NodeRef> finalStates(size_t past = 12);
  /// Returns the states that have got furthest in the log.
  llvm::ArrayRef<NodeRef> furthestStates() const { return layers.back().nodes; }
  uint64_t explainedEventCount(const Row &state) const;

  /// The minimum number of events of a run that are remembered.
  static constexpr uint64_t RememberedEvents = 128;

  StubbornSuccessors steps;
  NodeRef end; ///< The last state of a run that explains the log and violates nothing.
  NodeRef violatingEnd;
  bool isLogOver =
      false; ///< True if no event follows, so a state is an `end` only if endsWellRoundRobin() holds for it.
  NodeRef unconfirmedEnd; ///< The first state for which endsWellRoundRobin() failed.
  NodeRef best;           ///< The first state found among those that explain the longest part of the log.
  Budget::Limit limit = Budget::Limit::None;
  uint64_t states = 0;
  uint64_t mostStates = UINT64_MAX; ///< The state limit, beyond which the search ends with Limit::States.
  bool hasPrunedSteps = false; ///< True if useless steps were pruned. They lead no further in the log than the others.
  /// True if the log first named a variable late, so that states that differ in it may have been merged.
  bool needsSecondSearch = false;
  bool hasAbandonedPipe = false; ///< True if the search stopped waiting for a pipe, since all runs violate something.

private:
  uint64_t rankOf(const Row &state);
  void keepObservedSlots();
  NodeRef nodeIfNew(const Row &state, uint64_t rank);
  uint32_t delayOf(const Node &node, const Row &state, Layer &layer) const;
  void insert(NodeRef node, const Row &state, uint64_t rank);
  void addStart(Row state, const Node *origin);
  void add(const StubbornSuccessors::Successor &successor, Node &parent);
  bool mustAwaitPipe(const Row &state);
  void resumeDeferredSteps();
  std::optional<uint64_t> failingRankAfter(const StubbornSuccessors::Successor &successor, uint64_t rank);
  void applyLookahead(Node &node);
  void expand(Node &node, bool mayPutOff);
  void expandIn(size_t layer);
  size_t mostPromisingLayer() const;
  void expandNext();
  void search();
  void discardOldLayers();

  Subject &subject;
  EventOrder &order;
  Aim aim;
  std::deque<Layer> layers{1};
  uint64_t firstRank = 0;
  uint64_t furthestSafeRank = 0;     ///< The furthest rank that a run without a violation has reached.
  std::deque<uint64_t> pendingRanks; ///< The ranks of layers that may have work, in ascending order.
  std::pair<uint64_t, uint64_t> bestProgress;
  llvm::SmallVector<NodeRef, 4> oldestNodes; ///< The nodes whose past will be discarded next.
  /// The steps, with their parents, that end violating runs which explain all events that a pipe has delivered so far.
  std::vector<std::pair<StubbornSuccessors::Successor, NodeRef>> deferredSteps;
  unsigned observedCount = 0;
  bool hasMergedStates = false, hasLateVariable = false;
  bool isGuided = false;
  int64_t firstLayerCredit = 1; ///< The first layer has its turn while this is positive.
  std::optional<Lookahead> lookahead;
  std::optional<ReachableStates> reachable; ///< Set while more start states are to come.
  Row row;                                  ///< The state that is being expanded.
  StateKey key;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
