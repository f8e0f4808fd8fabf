//===- LogSearch.h - The search for a run that explains a log -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
#define TENON_LIB_SERVICES_LOGS_LOGSEARCH_H

#include "Lookahead.h"
#include "ReachableStates.h"
#include "StubbornSuccessors.h"

namespace tenon::logs {

/// Searches for a run of the model that matches a log. Each state belongs to the Layer of the first event that it has
/// not matched yet. The search alternates between a late layer, to find a run soon, and the earliest layer, to discard
/// old layers and to find the states that subsume others.
///
/// Once a layer has more than tuning::LargeLogLayerStates states, two heuristics are turned on. States that `Lookahead`
/// proves unable to match a later event are dropped or delayed. A state is also delayed by the number of states in its
/// layer with the same locations, and the search returns to earlier layers as these delays grow. So it tries each set
/// of pending calls before it tries all orders of one set. Neither heuristic changes the verdict, or the first event
/// that no run matches.
class LogSearch {
public:
  enum class Mode {
    LastSteps, ///< Stop at the first matching run, and remember only its last steps.
    WholeRun,
    AllStates ///< Find enough states after the last event that every other matching state is reachable from them by
              ///< unlogged steps.
  };
  LogSearch(ValidationContext &system, EventOrder &events, Mode wanted)
      : successorGenerator(system, events), context(system), order(events), mode(wanted) {}

  void run(llvm::ArrayRef<Row> starts);
  /// Continues from the finalStates() of a search of earlier events.
  void resume(llvm::ArrayRef<NodeRef> starts);
  /// Searches with every reachable state as a possible start. No layer is discarded until all starts are enumerated.
  void runFromAnywhere();
  /// Returns the states after the last event, for Mode::AllStates. Only about `past` steps before each state are kept.
  std::vector<NodeRef> finalStates(size_t past = 12);
  /// Returns the states that have got furthest in the log.
  llvm::ArrayRef<NodeRef> furthestStates() const { return layers.back().nodes; }
  uint64_t explainedEventCount(const Row &state) const;

  StubbornSuccessors successorGenerator;
  NodeRef acceptingEnd; ///< The last state of a run that explains the log and violates nothing.
  NodeRef violatingEnd;
  bool isLogOver =
      false; ///< True if no event follows. A state is then accepted only if pendingStepsPassRoundRobin() holds for it.
  NodeRef
      unconfirmedEnd; ///< The first state that matches the whole log but for which pendingStepsPassRoundRobin() failed.
  NodeRef furthestNode; ///< The first state found among those that explain the longest part of the log.
  Budget::Limit exceededLimit = Budget::Limit::None;
  uint64_t stateCount = 0;
  uint64_t maxStates = UINT64_MAX; ///< The state limit, beyond which the search ends with Limit::States.
  bool hasPrunedSteps = false; ///< True if steps were pruned because runs without them get at least as far in the log.
  /// True if the log first gave a variable's value after the search had begun. States that differ only in that variable
  /// may have been merged wrongly, so the search must be repeated.
  bool needsSecondSearch = false;
  bool hasAbandonedPipe = false; ///< True if the search stopped waiting for more events from a pipe, since all matching
                                 ///< runs already violate a goal.

private:
  uint64_t rankOf(const Row &state);
  void addObservedSlotsToKeys();
  NodeRef nodeIfNew(const Row &state, uint64_t rank);
  uint32_t queueDelayOf(const Node &node, const Row &state, Layer &layer) const;
  void insert(NodeRef node, const Row &state, uint64_t rank);
  void addStart(Row state, const Node *origin);
  void addSuccessor(const StubbornSuccessors::Successor &successor, Node &parent);
  bool mustAwaitPipe(const Row &state);
  void resumeDeferredSteps();
  std::optional<uint64_t> unexplainableRankAfter(const StubbornSuccessors::Successor &successor, uint64_t rank);
  void applyLookahead(Node &node);
  void expand(Node &node, bool maySkipFirstEvent);
  void expandInLayer(size_t layer);
  size_t mostPromisingLayer() const;
  void expandNext();
  void search();
  void discardOldLayers();

  ValidationContext &context;
  EventOrder &order;
  Mode mode;
  std::deque<Layer> layers{1};
  uint64_t firstRank = 0;
  uint64_t furthestNonviolatingRank = 0; ///< The furthest log position that a run without a violation has reached.
  std::deque<uint64_t>
      pendingRanks; ///< The log positions of the layers that may have unexpanded states, in ascending order.
  std::pair<uint64_t, uint64_t> furthestRankAndCount;
  llvm::SmallVector<NodeRef, 4>
      nextTruncationPoints; ///< The nodes whose parent links will be cut next, to free the steps before them.
  /// Successors, with their parents, that are set aside until a pipe delivers more events. Each violates a goal and has
  /// matched all events so far.
  std::vector<std::pair<StubbornSuccessors::Successor, NodeRef>> deferredSteps;
  unsigned observedSlotCount = 0;
  bool hasMergedStates = false, wasVariableLoggedLate = false;
  bool usesHeuristics = false;
  int64_t firstLayerCredit =
      1; ///< Balances the work: the earliest layer is expanded while this is positive, and a later one otherwise.
  std::optional<Lookahead> lookahead;
  std::optional<ReachableStates>
      startStateEnumerator; ///< Enumerates the start states for runFromAnywhere(). Empty once it has produced them all.
  Row currentRow;           ///< The state that is being expanded.
  StateKey scratchKey;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
