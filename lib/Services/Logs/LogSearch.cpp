//===- LogSearch.cpp - The search over positions and states ---------------===//

#include "LogSearch.h"

#include "PendingSteps.h"

#include <limits>
#include <numeric>

using namespace llvm;

namespace tenon::logs {

static constexpr size_t Crowd = 64;
/// The queue delay (lowest priority) of a state that is known to fail at a later event (Node::unexplainableRank).
static constexpr uint32_t Doomed = UINT32_MAX;

uint64_t LogSearch::explainedEventCount(const Row &state) const {
  return std::accumulate(state.begin() + steps.comparisonSlot + 1, state.end(), int64_t(0));
}

uint64_t LogSearch::rankOf(const Row &state) {
  const Event *event = steps.nextOf(state, steps.firstChain(state));
  return event ? event->rank : order.count;
}

void LogSearch::keepObservedSlots() {
  if (std::exchange(observedCount, order.observedCount) != order.observedCount &&
      subject.keepSlots(order.observedSlots))
    hasLateVariable |= states != 0;
}

NodeRef LogSearch::nodeIfNew(const Row &state, uint64_t rank) {
  keepObservedSlots();
  while (layers.size() <= rank - firstRank)
    layers.emplace_back();
  subject.keys.make(state, key);
  if (layers[rank - firstRank].subsumes(key)) {
    hasMergedStates = true;
    subject.hasSubsumedStates = subject.hasSubsumedStates || layers[rank - firstRank].hasSubsumingState(key);
    return nullptr;
  }
  auto node = makeIntrusiveRefCnt<Node>(state);
  node->key = key;
  return node;
}

/// Returns a node's queue delay (smaller is expanded sooner): the number of earlier states in its layer with the same
/// locations. So that a promising state keeps its priority in a layer full of failed states, the result is capped: by the
/// parent's delay after an event, and by a constant multiple of that after an unlogged step.
uint32_t LogSearch::delayOf(const Node &node, const Row &state, Layer &layer) const {
  constexpr uint64_t Growth = 4;
  if (node.failingRank != NoRank)
    return Doomed;
  if (!isGuided)
    return 0;
  uint64_t alike = layer.countSameLocations(ArrayRef(state).take_front(subject.rules.components.size()));
  uint64_t before = node.parent ? node.parent->queueDelay : 0;
  return std::min(alike, node.line != 0 ? before : Growth * (before + 1));
}

void LogSearch::insert(NodeRef node, const Row &state, uint64_t rank) {
  ++states;
  if (subject.goalMonitors.violatedWatcher(state))
    node->noteViolation();
  else
    furthestSafeRank = std::max(furthestSafeRank, rank);
  if (std::pair progress(rank, explainedEventCount(state)); !best || progress > bestProgress) {
    best = node;
    bestProgress = progress;
  }
  bool isAtEnd = rank == order.count;
  bool isDoubtful = isAtEnd && isLogOver && !end && !node->violationNode && !endsWellRoundRobin(subject, state);
  if (NodeRef &last = node->violationNode ? violatingEnd : isDoubtful ? unconfirmedEnd : end; isAtEnd && !last)
    last = node;
  Layer &layer = layers[rank - firstRank];
  if (!isAtEnd && layer.isDone())
    pendingRanks.insert(pendingRanks.empty() || pendingRanks.back() < rank ? pendingRanks.end()
                                                                           : lower_bound(pendingRanks, rank),
                        rank);
  node->queueDelay = delayOf(*node, state, layer);
  layer.add(std::move(node));
  if (!isGuided && layer.nodes.size() > Crowd && aim != Aim::AllStates) {
    isGuided = steps.takesPrivateStepsEagerly = true;
    if (order.chains.size() == 1)
      lookahead.emplace(subject, order).discardBefore(firstRank);
  }
}

/// Adds a start state. If `origin` is given, the new node inherits its step and its predecessors.
void LogSearch::addStart(Row state, const Node *origin) {
  state.resize(steps.comparisonSlot);
  state.resize(steps.comparisonSlot + 1 + order.chains.size());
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
    node->source = origin->source;
    node->isBeforeLog = origin->isBeforeLog;
  }
  insert(std::move(node), state, rank);
}

/// Returns the position of an event that no run can match after this step, or `NoRank` if none is known. Returns nullopt
/// if the step can be pruned: it keeps its component from matching its next event and affects no other component, so
/// runs without it get just as far. A few such steps are kept if that event is the next one, to explain a rejection.
std::optional<uint64_t> LogSearch::failingRankAfter(const StubbornSuccessors::Successor &successor, uint64_t rank) {
  if (!lookahead || !successor.step || successor.event || row[steps.comparisonSlot] != 0)
    return NoRank;
  const StepRule &rule = subject.rules.of(*successor.step);
  Lookahead::LookaheadResult outlook = lookahead->lookAhead(rule.leader(), successor.row, rank);
  if (!outlook.isPrivate || (outlook.failingRank == rank && layers[rank - firstRank].nodes.size() < Crowd))
    return outlook.failingRank;
  const Rules::ComponentInfo &leader = subject.rules.components[rule.leader()];
  if (leader.at[rule.transition->from]
          .hasOnlyPrivateSteps) // StubbornSuccessors::tryPrivateStep() may have made this step the state's only successor.
    return outlook.failingRank;
  for (unsigned slot : rule.access.writes.set_bits())
    if (successor.row[slot] != row[slot] && (!leader.ownedSlots[slot] || subject.keptSlots[slot]))
      return outlook.failingRank;
  return std::nullopt;
}

/// Returns true if a state that violates a goal must be set aside until a pipe delivers more events, since the search
/// blocks on a pipe only for runs without a violation. Violating runs still consume a bounded number of the events that are
/// available, so that a log gets the same report through a pipe as from a file.
bool LogSearch::mustAwaitPipe(const Row &state) {
  constexpr uint64_t LongLead = 1 << 16;
  if (!order.isLive() || !subject.goalMonitors.violatedWatcher(state) || explainedEventCount(state) < order.count)
    return false;
  return order.count > furthestSafeRank + LongLead || (!order.peek(order.count) && order.isLive());
}

void LogSearch::resumeDeferredSteps() {
  if (deferredSteps.empty() || (order.isLive() && explainedEventCount(deferredSteps.front().first.row) == order.count))
    return;
  for (const auto &[successor, parent] : std::exchange(deferredSteps, {})) {
    parent->unpack(row);
    add(successor, *parent);
  }
}

void LogSearch::add(const StubbornSuccessors::Successor &successor, Node &parent) {
  if (mustAwaitPipe(successor.row)) {
    deferredSteps.emplace_back(successor, &parent);
    return;
  }
  uint64_t rank = rankOf(successor.row);
  std::optional<uint64_t> failingRank = failingRankAfter(successor, rank);
  hasPrunedSteps |= !failingRank;
  NodeRef node = failingRank && *failingRank >= bestProgress.first ? nodeIfNew(successor.row, rank) : nullptr;
  if (!node)
    return;
  node->parent = &parent;
  node->step = successor.step;
  node->message = successor.message;
  node->failingRank = std::min(parent.failingRank, *failingRank);
  node->hasLookahead = parent.hasLookahead;
  if (successor.event) {
    node->line = successor.event->line;
    node->column = successor.event->column;
    node->source = successor.event->source;
  }
  insert(std::move(node), successor.row, rank);
}

/// Computes Node::unexplainableRank for a state that was created before the lookahead was turned on.
void LogSearch::applyLookahead(Node &node) {
  if (row[steps.comparisonSlot] != 0 || std::exchange(node.hasLookahead, true))
    return;
  for (uint32_t component = 0; component < subject.rules.components.size(); ++component)
    node.failingRank = std::min(node.failingRank, lookahead->lookAhead(component, row, rankOf(row)).failingRank);
}

void LogSearch::expand(Node &node, bool mayPutOff) {
  node.unpack(row);
  if (lookahead)
    applyLookahead(node);
  if (node.failingRank < bestProgress.first)
    return;
  node.skippedFirstEvent = steps.expand(row, mayPutOff);
  // Try first the steps of the component whose next event is earliest, since a call that returns earlier has probably
  // taken effect earlier.
  SmallVector<std::pair<uint64_t, size_t>, 16> byUrgency;
  for (auto [position, successor] : enumerate(steps.successors())) {
    bool canWait = lookahead && successor.step && !successor.event;
    byUrgency.emplace_back(
        canWait ? lookahead->nextEventOf(subject.rules.of(*successor.step).leader(), rankOf(row)) : 0, position);
  }
  if (lookahead)
    llvm::sort(byUrgency);
  for (size_t position : make_second_range(byUrgency))
    add(steps.successors()[position], node);
}

/// Expands the next state of the layer at the log position `pendingRanks[layer]`.
void LogSearch::expandIn(size_t layer) {
  Layer &queue = layers[pendingRanks[layer] - firstRank];
  Node &node = queue.takeNext();
  if (queue.isDone())
    pendingRanks.erase(pendingRanks.begin() + layer);
  if (queue.hasSubsumingState(node.key))
    hasMergedStates = subject.hasSubsumedStates = true;
  else if (!node.violationNode || !violatingEnd)
    expand(node, /*maySkipFirstEvent=*/true);
}

/// Picks the layer to expand next, and returns its index in `pendingRanks`. It minimizes (least queue delay + 1) * d^2,
/// where d is the distance from the furthest layer. Squaring keeps the total work in earlier layers within a constant
/// factor of the work in the furthest.
size_t LogSearch::mostPromisingLayer() const {
  constexpr size_t MaxCandidates = 256;
  size_t chosen = pendingRanks.size() - 1;
  double least = std::numeric_limits<double>::infinity();
  for (size_t layer = pendingRanks.size(); layer-- > 0 && pendingRanks.size() - layer <= MaxCandidates;) {
    auto distance = static_cast<double>(bestProgress.first - pendingRanks[layer] + 1);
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
/// further it lags behind, which bounds the number of stored layers unless its states explode. It gets fewer turns if many
/// of its states differ only in data, since such states subsume no others.
void LogSearch::expandNext() {
  constexpr int64_t LagForTurn = 256, MostTurns = 64, PriceOfCrowd = 8;
  if (firstLayerCredit <= 0 && !pendingRanks.empty()) {
    firstLayerCredit += 1 + std::min<int64_t>(std::ssize(layers) / LagForTurn, reachable ? 0 : MostTurns);
    expandIn(mostPromisingLayer());
  } else if (reachable) {
    firstLayerCredit = 0;
    NodeRef start = reachable->next();
    start->unpack(row);
    addStart(row, start.get());
    if (reachable->isDone())
      reachable.reset();
  } else {
    const Layer &first = layers[pendingRanks.front() - firstRank];
    firstLayerCredit -= first.leastDelay() > Crowd && first.leastDelay() != Doomed ? PriceOfCrowd : 1;
    expandIn(0);
  }
  resumeDeferredSteps();
  if (pendingRanks.empty() && !reachable && !deferredSteps.empty()) {
    hasAbandonedPipe = true;
    order.stopReading();
    resumeDeferredSteps();
  }
  if (!reachable)
    discardOldLayers();
}

void LogSearch::discardOldLayers() {
  for (; layers.size() > 1 && layers.front().isDone(); layers.pop_front())
    if (++firstRank % RememberedEvents == 0 && aim == Aim::LastSteps)
      for (const NodeRef &node : std::exchange(oldestNodes, std::move(layers.front().nodes)))
        node->parent = nullptr;
  if (lookahead)
    lookahead->discardBefore(firstRank);
  if (aim == Aim::LastSteps)
    order.discardBefore(firstRank);
}

void LogSearch::search() {
  constexpr uint64_t SlotsBetweenPolls = 1 << 20, SlotsOfOverhead = 256;
  const uint64_t stride = SlotsBetweenPolls / (subject.rules.width + SlotsOfOverhead);
  const Budget &budget = subject.lowering.theBudget();
  uint64_t told = 0;
  for (uint64_t turns = 0, nextPoll = stride; limit == Budget::Limit::None && (!end || aim == Aim::AllStates);) {
    if (!pendingRanks.empty() || reachable)
      expandNext();
    else if (best &&
             best->skippedFirstEvent) // No run exists. Try the first unmatched event, which was skipped, to see whether it causes the rejection.
      expand(*best, /*maySkipFirstEvent=*/false);
    else
      break;
    uint64_t stored = states + (reachable ? reachable->size() : 0);
    if (stored > told)
      subject.progress.addStates(stored - std::exchange(told, stored));
    if (stored > mostStates) {
      limit = Budget::Limit::States;
    } else if (++turns + states >= nextPoll || stored > budget.stateLimit()) {
      nextPoll = turns + states + stride;
      limit = budget.exceededWith(stored);
    }
  }
  keepObservedSlots();
  needsSecondSearch = hasLateVariable && (hasMergedStates || isGuided);
}

void LogSearch::run(ArrayRef<Row> starts) {
  for (const Row &start : starts)
    addStart(start, nullptr);
  search();
}

void LogSearch::resume(ArrayRef<NodeRef> starts) {
  for (const NodeRef &start : starts) {
    start->unpack(row);
    addStart(row, start.get());
  }
  search();
}

void LogSearch::runFromAnywhere() {
  keepObservedSlots();
  hasMergedStates = true;
  if (!reachable.emplace(subject).isDone())
    search();
}

std::vector<NodeRef> LogSearch::finalStates(size_t past) {
  if (!end && !violatingEnd)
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
