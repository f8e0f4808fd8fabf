//===- LogSearch.cpp - The search over positions and states ---------------===//

#include "LogSearch.h"

#include "PendingSteps.h"

#include "tenon/Support/Tuning.h"

#include <limits>
#include <numeric>

using namespace llvm;

namespace tenon::logs {

/// The queue delay (lowest priority) of a state that is known to fail at a later event (Node::unexplainableRank).
static constexpr uint32_t DelayOfFailingState = UINT32_MAX;

uint64_t LogSearch::explainedEventCount(const Row &state) const {
  return std::accumulate(state.begin() + successorGenerator.pendingComparisonSlot + 1, state.end(), int64_t(0));
}

uint64_t LogSearch::rankOf(const Row &state) {
  const Event *event = successorGenerator.nextEventOf(state, successorGenerator.chainWithEarliestEvent(state));
  return event ? event->rank : order.eventCount;
}

void LogSearch::addObservedSlotsToKeys() {
  if (std::exchange(observedSlotCount, order.observedSlotCount) != order.observedSlotCount &&
      context.addSlotsToKeys(order.observedSlots))
    wasVariableLoggedLate |= stateCount != 0;
}

NodeRef LogSearch::nodeIfNew(const Row &state, uint64_t rank) {
  addObservedSlotsToKeys();
  while (layers.size() <= rank - firstRank)
    layers.emplace_back();
  context.keyBuilder.buildKey(state, scratchKey);
  if (layers[rank - firstRank].containsOrSubsumes(scratchKey)) {
    hasMergedStates = true;
    context.hasSubsumedStates = context.hasSubsumedStates || layers[rank - firstRank].hasSubsumingState(scratchKey);
    return nullptr;
  }
  auto node = makeIntrusiveRefCnt<Node>(state);
  node->key = scratchKey;
  return node;
}

/// Returns a node's queue delay (smaller is expanded sooner): the number of earlier states in its layer with the same
/// locations. So that a promising state keeps its priority in a layer full of failed states, the result is capped: by
/// the parent's delay after an event, and by a constant multiple of that after an unlogged step.
uint32_t LogSearch::queueDelayOf(const Node &node, const Row &state, Layer &layer) const {
  if (node.unexplainableRank != NoRank)
    return DelayOfFailingState;
  if (!usesHeuristics)
    return 0;
  uint64_t alike = layer.countSameLocations(ArrayRef(state).take_front(context.rules.components.size()));
  uint64_t before = node.parent ? node.parent->queueDelay : 0;
  return std::min(alike, node.line != 0 ? before : tuning::LogQueueDelayGrowth * (before + 1));
}

void LogSearch::insert(NodeRef node, const Row &state, uint64_t rank) {
  ++stateCount;
  if (context.goalMonitors.violatedWatcher(state))
    node->recordViolation();
  else
    furthestNonviolatingRank = std::max(furthestNonviolatingRank, rank);
  if (std::pair progress(rank, explainedEventCount(state)); !furthestNode || progress > furthestRankAndCount) {
    furthestNode = node;
    furthestRankAndCount = progress;
  }
  bool isAtEnd = rank == order.eventCount;
  bool isDoubtful =
      isAtEnd && isLogOver && !acceptingEnd && !node->violationNode && !pendingStepsPassRoundRobin(context, state);
  if (NodeRef &last = node->violationNode ? violatingEnd : isDoubtful ? unconfirmedEnd : acceptingEnd; isAtEnd && !last)
    last = node;
  Layer &layer = layers[rank - firstRank];
  if (!isAtEnd && layer.isQueueEmpty())
    pendingRanks.insert(pendingRanks.empty() || pendingRanks.back() < rank ? pendingRanks.end()
                                                                           : lower_bound(pendingRanks, rank),
                        rank);
  node->queueDelay = queueDelayOf(*node, state, layer);
  layer.add(std::move(node));
  if (!usesHeuristics && layer.nodes.size() > tuning::LargeLogLayerStates && mode != Mode::AllStates) {
    usesHeuristics = successorGenerator.takesPrivateStepsEagerly = true;
    if (order.chains.size() == 1)
      lookahead.emplace(context, order).discardBefore(firstRank);
  }
}

/// Adds a start state. If `origin` is given, the new node inherits its step and its predecessors.
void LogSearch::addStart(Row state, const Node *origin) {
  state.resize(successorGenerator.pendingComparisonSlot);
  state.resize(successorGenerator.pendingComparisonSlot + 1 + order.chains.size());
  uint64_t rank = rankOf(state);
  NodeRef node = nodeIfNew(state, rank);
  if (!node)
    return;
  if (origin) {
    node->parent = origin->parent;
    node->violationNode = origin->violationNode;
    node->step = origin->step;
    node->message = origin->message;
    node->line = origin->line;
    node->column = origin->column;
    node->sourceIndex = origin->sourceIndex;
    node->precedesLogStart = origin->precedesLogStart;
  }
  insert(std::move(node), state, rank);
}

/// Returns the position of an event that no run can match after this step, or `NoRank` if none is known. Returns
/// nullopt if the step can be pruned: it keeps its component from matching its next event and affects no other
/// component, so runs without it get just as far. A few such steps are kept if that event is the next one, to explain a
/// rejection.
std::optional<uint64_t> LogSearch::unexplainableRankAfter(const StubbornSuccessors::Successor &successor,
                                                          uint64_t rank) {
  if (!lookahead || !successor.step || successor.event || currentRow[successorGenerator.pendingComparisonSlot] != 0)
    return NoRank;
  const StepRule &rule = context.rules.ruleOf(*successor.step);
  Lookahead::LookaheadResult outlook = lookahead->lookAhead(rule.leader(), successor.row, rank);
  if (!outlook.affectsNoOtherComponent ||
      (outlook.unexplainableRank == rank && layers[rank - firstRank].nodes.size() < tuning::LargeLogLayerStates))
    return outlook.unexplainableRank;
  const Rules::ComponentInfo &leader = context.rules.components[rule.leader()];
  if (leader.locations[rule.transition->from].hasOnlyPrivateSteps) // StubbornSuccessors::tryPrivateStep() may have made
                                                                   // this step the state's only successor.
    return outlook.unexplainableRank;
  for (unsigned slot : rule.access.writes.set_bits())
    if (successor.row[slot] != currentRow[slot] && (!leader.ownedSlots[slot] || context.slotsAlwaysInKey[slot]))
      return outlook.unexplainableRank;
  return std::nullopt;
}

/// Returns true if a state that violates a goal must be set aside until a pipe delivers more events, since the search
/// blocks on a pipe only for runs without a violation. Violating runs still consume a bounded number of the events that
/// are available, so that a log gets the same report through a pipe as from a file.
bool LogSearch::mustAwaitPipe(const Row &state) {
  if (!order.isReadingPipe() || !context.goalMonitors.violatedWatcher(state) ||
      explainedEventCount(state) < order.eventCount)
    return false;
  return order.eventCount > furthestNonviolatingRank + tuning::MaxPipeLeadOfViolatingRuns ||
         (!order.peek(order.eventCount) && order.isReadingPipe());
}

void LogSearch::resumeDeferredSteps() {
  if (deferredSteps.empty() ||
      (order.isReadingPipe() && explainedEventCount(deferredSteps.front().first.row) == order.eventCount))
    return;
  for (const auto &[successor, parent] : std::exchange(deferredSteps, {})) {
    parent->unpack(currentRow);
    addSuccessor(successor, *parent);
  }
}

void LogSearch::addSuccessor(const StubbornSuccessors::Successor &successor, Node &parent) {
  if (mustAwaitPipe(successor.row)) {
    deferredSteps.emplace_back(successor, &parent);
    return;
  }
  uint64_t rank = rankOf(successor.row);
  std::optional<uint64_t> failingRank = unexplainableRankAfter(successor, rank);
  hasPrunedSteps |= !failingRank;
  NodeRef node = failingRank && *failingRank >= furthestRankAndCount.first ? nodeIfNew(successor.row, rank) : nullptr;
  if (!node)
    return;
  node->parent = &parent;
  node->step = successor.step;
  node->message = successor.message;
  node->unexplainableRank = std::min(parent.unexplainableRank, *failingRank);
  node->isLookaheadApplied = parent.isLookaheadApplied;
  if (successor.event) {
    node->line = successor.event->line;
    node->column = successor.event->column;
    node->sourceIndex = successor.event->sourceIndex;
  }
  insert(std::move(node), successor.row, rank);
}

/// Computes Node::unexplainableRank for a state that was created before the lookahead was turned on.
void LogSearch::applyLookahead(Node &node) {
  if (currentRow[successorGenerator.pendingComparisonSlot] != 0 || std::exchange(node.isLookaheadApplied, true))
    return;
  for (uint32_t component = 0; component < context.rules.components.size(); ++component)
    node.unexplainableRank = std::min(
        node.unexplainableRank, lookahead->lookAhead(component, currentRow, rankOf(currentRow)).unexplainableRank);
}

void LogSearch::expand(Node &node, bool maySkipFirstEvent) {
  node.unpack(currentRow);
  if (lookahead)
    applyLookahead(node);
  if (node.unexplainableRank < furthestRankAndCount.first)
    return;
  node.skippedFirstEvent = successorGenerator.expand(currentRow, maySkipFirstEvent);
  // Try first the steps of the component whose next event is earliest, since a call that returns earlier has probably
  // taken effect earlier.
  SmallVector<std::pair<uint64_t, size_t>, 16> byUrgency;
  for (auto [position, successor] : enumerate(successorGenerator.successors())) {
    bool canWait = lookahead && successor.step && !successor.event;
    byUrgency.emplace_back(
        canWait ? lookahead->nextEventRankOf(context.rules.ruleOf(*successor.step).leader(), rankOf(currentRow)) : 0,
        position);
  }
  if (lookahead)
    llvm::sort(byUrgency);
  for (size_t position : make_second_range(byUrgency))
    addSuccessor(successorGenerator.successors()[position], node);
}

/// Expands the next state of the layer at the log position `pendingRanks[layer]`.
void LogSearch::expandInLayer(size_t layer) {
  Layer &queue = layers[pendingRanks[layer] - firstRank];
  Node &node = queue.popNextNode();
  if (queue.isQueueEmpty())
    pendingRanks.erase(pendingRanks.begin() + layer);
  if (queue.hasSubsumingState(node.key))
    hasMergedStates = context.hasSubsumedStates = true;
  else if (!node.violationNode || !violatingEnd)
    expand(node, /*maySkipFirstEvent=*/true);
}

/// Picks the layer to expand next, and returns its index in `pendingRanks`. It minimizes (least queue delay + 1) * d^2,
/// where d is the distance from the furthest layer. Squaring keeps the total work in earlier layers within a constant
/// factor of the work in the furthest.
size_t LogSearch::mostPromisingLayer() const {
  size_t chosen = pendingRanks.size() - 1;
  double least = std::numeric_limits<double>::infinity();
  for (size_t layer = pendingRanks.size();
       layer-- > 0 && pendingRanks.size() - layer <= tuning::MaxLogLayersCompared;) {
    auto distance = static_cast<double>(furthestRankAndCount.first - pendingRanks[layer] + 1);
    if (distance * distance >= least)
      break;
    if (double cost = distance * distance * (layers[pendingRanks[layer] - firstRank].leastDelay() + 1.0);
        cost < least) {
      least = cost;
      chosen = layer;
    }
  }
  return chosen;
}

/// Expands one state, from either the earliest layer or the most promising one. The earliest layer gets more turns the
/// further it lags behind, which bounds the number of stored layers unless its states explode. It gets fewer turns if
/// many of its states differ only in data, since such states subsume no others.
void LogSearch::expandNext() {
  if (firstLayerCredit <= 0 && !pendingRanks.empty()) {
    firstLayerCredit += 1 + std::min<int64_t>(std::ssize(layers) / tuning::LogLayersPerExtraTurn,
                                              startStateEnumerator ? 0 : tuning::MaxExtraTurnsOfFirstLogLayer);
    expandInLayer(mostPromisingLayer());
  } else if (startStateEnumerator) {
    firstLayerCredit = 0;
    NodeRef start = startStateEnumerator->next();
    start->unpack(currentRow);
    addStart(currentRow, start.get());
    if (startStateEnumerator->isDone())
      startStateEnumerator.reset();
  } else {
    const Layer &first = layers[pendingRanks.front() - firstRank];
    firstLayerCredit -= first.leastDelay() > tuning::LargeLogLayerStates && first.leastDelay() != DelayOfFailingState
                            ? tuning::TurnCostOfLargeLogLayer
                            : 1;
    expandInLayer(0);
  }
  resumeDeferredSteps();
  if (pendingRanks.empty() && !startStateEnumerator && !deferredSteps.empty()) {
    hasAbandonedPipe = true;
    order.stopReading();
    resumeDeferredSteps();
  }
  if (!startStateEnumerator)
    discardOldLayers();
}

void LogSearch::discardOldLayers() {
  for (; layers.size() > 1 && layers.front().isQueueEmpty(); layers.pop_front())
    if (++firstRank % tuning::MinRememberedLogEvents == 0 && mode == Mode::LastSteps)
      for (const NodeRef &node : std::exchange(nextTruncationPoints, std::move(layers.front().nodes)))
        node->parent = nullptr;
  if (lookahead)
    lookahead->discardBefore(firstRank);
  if (mode == Mode::LastSteps)
    order.discardBefore(firstRank);
}

void LogSearch::search() {
  const uint64_t stride =
      tuning::LogSlotsBetweenBudgetChecks / (context.rules.slotCount + tuning::LogStateOverheadSlots);
  const Budget &budget = context.lowering.theBudget();
  uint64_t reportedStates = 0;
  for (uint64_t turns = 0, nextPoll = stride;
       exceededLimit == Budget::Limit::None && (!acceptingEnd || mode == Mode::AllStates);) {
    if (!pendingRanks.empty() || startStateEnumerator)
      expandNext();
    else if (furthestNode && furthestNode->skippedFirstEvent) // No run exists. Try the first unmatched event, which was
                                                              // skipped, to see whether it causes the rejection.
      expand(*furthestNode, /*maySkipFirstEvent=*/false);
    else
      break;
    uint64_t stored = stateCount + (startStateEnumerator ? startStateEnumerator->size() : 0);
    if (stored > reportedStates)
      context.progress.addStates(stored - std::exchange(reportedStates, stored));
    if (stored > maxStates) {
      exceededLimit = Budget::Limit::States;
    } else if (++turns + stateCount >= nextPoll || stored > budget.stateLimit()) {
      nextPoll = turns + stateCount + stride;
      exceededLimit = budget.exceededWith(stored);
    }
  }
  addObservedSlotsToKeys();
  needsSecondSearch = wasVariableLoggedLate && (hasMergedStates || usesHeuristics);
}

void LogSearch::run(ArrayRef<Row> starts) {
  for (const Row &start : starts)
    addStart(start, nullptr);
  search();
}

void LogSearch::resume(ArrayRef<NodeRef> starts) {
  for (const NodeRef &start : starts) {
    start->unpack(currentRow);
    addStart(currentRow, start.get());
  }
  search();
}

void LogSearch::runFromAnywhere() {
  addObservedSlotsToKeys();
  hasMergedStates = true;
  if (!startStateEnumerator.emplace(context).isDone())
    search();
}

std::vector<NodeRef> LogSearch::finalStates(size_t past) {
  if (!acceptingEnd && !violatingEnd)
    return {};
  for (const NodeRef &state : furthestStates()) {
    Node *first = state.get();
    for (size_t length = 0; length < past && first->parent; ++length)
      first = first->parent.get();
    first->parent = nullptr;
  }
  return furthestStates();
}

} // namespace tenon::logs
