//===- LogSearch.cpp - The search over positions and states ---------------===//

#include "LogSearch.h"

#include "PendingSteps.h"

#include <limits>
#include <numeric>

using namespace llvm;

namespace tenon::logs {

/// A layer with more states than this is crowded, which makes the search guided.
static constexpr size_t Crowd = 64;
/// The delay of a state that is known to fail at some later event (Node::deadline).
static constexpr uint32_t Doomed = UINT32_MAX;

uint64_t LogSearch::explainedIn(const Row &state) const {
  return std::accumulate(state.begin() + steps.comparing + 1, state.end(), int64_t(0));
}

uint64_t LogSearch::rankOf(const Row &state) {
  const Event *event = steps.nextOf(state, steps.firstChain(state));
  return event ? event->rank : order.count;
}

void LogSearch::keepObserved() {
  if (std::exchange(observedCount, order.observedCount) != order.observedCount && subject.keep(order.observed))
    hasNamedLate |= states != 0;
}

NodeRef LogSearch::nodeIfNew(const Row &state, uint64_t rank) {
  keepObserved();
  while (layers.size() <= rank - firstRank)
    layers.emplace_back();
  subject.keys.make(state, key);
  if (layers[rank - firstRank].covers(key)) {
    hasMerged = true;
    subject.hasCovered = subject.hasCovered || layers[rank - firstRank].hasBetter(key);
    return nullptr;
  }
  auto node = makeIntrusiveRefCnt<Node>(state);
  node->key = key;
  return node;
}

/// Returns a node's delay: the number of earlier states in its layer with the same locations. The parent's delay caps
/// it, so that a promising state keeps its priority in a layer full of failed states. An event's step cannot increase
/// the delay, and an unlogged step can only multiply it by a constant.
uint32_t LogSearch::delayOf(const Node &node, const Row &state, Layer &layer) const {
  constexpr uint64_t Growth = 4;
  if (node.deadline != NoRank)
    return Doomed;
  if (!isGuided)
    return 0;
  uint64_t alike = layer.countAlike(ArrayRef(state).take_front(subject.rules.components.size()));
  uint64_t before = node.parent ? node.parent->delay : 0;
  return std::min(alike, node.line != 0 ? before : Growth * (before + 1));
}

void LogSearch::insert(NodeRef node, const Row &state, uint64_t rank) {
  ++states;
  if (subject.watch.broken(state))
    node->noteViolation();
  else
    soundRank = std::max(soundRank, rank);
  if (std::pair progress(rank, explainedIn(state)); !best || progress > bestProgress) {
    best = node;
    bestProgress = progress;
  }
  bool isAtEnd = rank == order.count;
  bool isDoubtful = isAtEnd && isLogOver && !end && !node->breach && !endsWellRoundRobin(subject, state);
  if (NodeRef &last = node->breach ? violatingEnd : isDoubtful ? doubtfulEnd : end; isAtEnd && !last)
    last = node;
  Layer &layer = layers[rank - firstRank];
  if (!isAtEnd && layer.isDone())
    busy.insert(busy.empty() || busy.back() < rank ? busy.end() : lower_bound(busy, rank), rank);
  node->delay = delayOf(*node, state, layer);
  layer.add(std::move(node));
  if (!isGuided && layer.nodes.size() > Crowd && aim != Aim::AllStates) {
    isGuided = steps.takesPrivateStepsEagerly = true;
    if (order.chains.size() == 1)
      foresight.emplace(subject, order).forgetBefore(firstRank);
  }
}

/// Adds a start state. If `origin` is given, the new node inherits its step and its predecessors.
void LogSearch::addStart(Row state, const Node *origin) {
  state.resize(steps.comparing);
  state.resize(steps.comparing + 1 + order.chains.size());
  uint64_t rank = rankOf(state);
  NodeRef node = nodeIfNew(state, rank);
  if (!node)
    return;
  if (origin) {
    node->parent = origin->parent;
    node->breach = origin->breach;
    node->step = origin->step;
    node->message = origin->message;
    node->line = origin->line;
    node->column = origin->column;
    node->source = origin->source;
    node->isBeforeLog = origin->isBeforeLog;
  }
  insert(std::move(node), state, rank);
}

/// Returns the rank of an event that cannot be explained after this step, or `NoRank`. Returns nullopt if the step can
/// be pruned, because it dooms its leading component and affects no other, so that runs get as far without it. A few
/// such steps are kept where the log may be rejected, since they help to explain why.
std::optional<uint64_t> LogSearch::deadlineAfter(const NeededSteps::Successor &successor, uint64_t rank) {
  if (!foresight || !successor.step || successor.event || row[steps.comparing] != 0)
    return NoRank;
  const StepRule &rule = subject.rules.of(*successor.step);
  Lookahead::LookaheadResult outlook = foresight->lookAhead(rule.leader(), successor.row, rank);
  if (!outlook.isPrivate || (outlook.deadline == rank && layers[rank - firstRank].nodes.size() < Crowd))
    return outlook.deadline;
  const Rules::OfComponent &leader = subject.rules.components[rule.leader()];
  if (leader.at[rule.transition->from].isPassage) // tryPassage() may have made this the state's only step.
    return outlook.deadline;
  for (unsigned slot : rule.access.writes.set_bits())
    if (successor.row[slot] != row[slot] && (!leader.owned[slot] || subject.kept[slot]))
      return outlook.deadline;
  return std::nullopt;
}

/// Returns true if a violating state must be set aside until a pipe delivers more events. The search blocks on a pipe
/// only for runs without a violation. Violating runs still consume the available events for a while, so that a log gets
/// the same report through a pipe as from a file.
bool LogSearch::mustPark(const Row &state) {
  constexpr uint64_t LongLead = 1 << 16;
  if (!order.isLive() || !subject.watch.broken(state) || explainedIn(state) < order.count)
    return false;
  return order.count > soundRank + LongLead || (!order.peek(order.count) && order.isLive());
}

void LogSearch::releaseParked() {
  if (parked.empty() || (order.isLive() && explainedIn(parked.front().first.row) == order.count))
    return;
  for (const auto &[successor, parent] : std::exchange(parked, {})) {
    parent->unpack(row);
    add(successor, *parent);
  }
}

void LogSearch::add(const NeededSteps::Successor &successor, Node &parent) {
  if (mustPark(successor.row)) {
    parked.emplace_back(successor, &parent);
    return;
  }
  uint64_t rank = rankOf(successor.row);
  std::optional<uint64_t> deadline = deadlineAfter(successor, rank);
  hasDropped |= !deadline;
  NodeRef node = deadline && *deadline >= bestProgress.first ? nodeIfNew(successor.row, rank) : nullptr;
  if (!node)
    return;
  node->parent = &parent;
  node->step = successor.step;
  node->message = successor.message;
  node->deadline = std::min(parent.deadline, *deadline);
  node->hasDeadlines = parent.hasDeadlines;
  if (successor.event) {
    node->line = successor.event->line;
    node->column = successor.event->column;
    node->source = successor.event->source;
  }
  insert(std::move(node), successor.row, rank);
}

/// Computes Node::deadline for a state that was found before the search became guided.
void LogSearch::foresee(Node &node) {
  if (row[steps.comparing] != 0 || std::exchange(node.hasDeadlines, true))
    return;
  for (uint32_t component = 0; component < subject.rules.components.size(); ++component)
    node.deadline = std::min(node.deadline, foresight->lookAhead(component, row, rankOf(row)).deadline);
}

void LogSearch::expand(Node &node, bool mayPutOff) {
  node.unpack(row);
  if (foresight)
    foresee(node);
  if (node.deadline < bestProgress.first)
    return;
  node.isPutOff = steps.expand(row, mayPutOff);
  // Try first the steps of the component whose next event is earliest, since a call that returns earlier has probably
  // taken effect earlier.
  SmallVector<std::pair<uint64_t, size_t>, 16> byUrgency;
  for (auto [position, successor] : enumerate(steps.successors())) {
    bool canWait = foresight && successor.step && !successor.event;
    byUrgency.emplace_back(
        canWait ? foresight->nextEventOf(subject.rules.of(*successor.step).leader(), rankOf(row)) : 0, position);
  }
  if (foresight)
    llvm::sort(byUrgency);
  for (size_t position : make_second_range(byUrgency))
    add(steps.successors()[position], node);
}

/// Expands the next state of the layer `busy[layer]`.
void LogSearch::expandIn(size_t layer) {
  Layer &queue = layers[busy[layer] - firstRank];
  Node &node = queue.takeNext();
  if (queue.isDone())
    busy.erase(busy.begin() + layer);
  if (queue.hasBetter(node.key))
    hasMerged = subject.hasCovered = true;
  else if (!node.breach || !violatingEnd)
    expand(node, /*mayPutOff=*/true);
}

/// Returns the index in `busy` of the layer that minimizes its least delay times its squared distance from the furthest
/// layer. Squaring keeps the total work in earlier layers within a constant factor of that in the furthest.
size_t LogSearch::mostPromising() const {
  constexpr size_t MaxCandidates = 256;
  size_t chosen = busy.size() - 1;
  double least = std::numeric_limits<double>::infinity();
  for (size_t layer = busy.size(); layer-- > 0 && busy.size() - layer <= MaxCandidates;) {
    auto distance = static_cast<double>(bestProgress.first - busy[layer] + 1);
    if (distance * distance >= least)
      break;
    if (double cost = distance * distance * (layers[busy[layer] - firstRank].leastDelay() + 1.0); cost < least) {
      least = cost;
      chosen = layer;
    }
  }
  return chosen;
}

/// Expands one state, from either the first layer or the most promising one. The further the first layer lags behind,
/// the more turns it gets, which bounds the lag unless its states explode. If many of its states differ only in data,
/// they subsume no others, and the layer gets fewer turns.
void LogSearch::takeTurn() {
  constexpr int64_t LagForTurn = 256, MostTurns = 64, PriceOfCrowd = 8;
  if (credit <= 0 && !busy.empty()) {
    credit += 1 + std::min<int64_t>(std::ssize(layers) / LagForTurn, reachable ? 0 : MostTurns);
    expandIn(mostPromising());
  } else if (reachable) {
    credit = 0;
    NodeRef start = reachable->next();
    start->unpack(row);
    addStart(row, start.get());
    if (reachable->isDone())
      reachable.reset();
  } else {
    const Layer &first = layers[busy.front() - firstRank];
    credit -= first.leastDelay() > Crowd && first.leastDelay() != Doomed ? PriceOfCrowd : 1;
    expandIn(0);
  }
  releaseParked();
  if (busy.empty() && !reachable && !parked.empty()) {
    hasLeftPipe = true;
    order.stopReading();
    releaseParked();
  }
  if (!reachable)
    forgetPast();
}

void LogSearch::forgetPast() {
  for (; layers.size() > 1 && layers.front().isDone(); layers.pop_front())
    if (++firstRank % Remembered == 0 && aim == Aim::LastSteps)
      for (const NodeRef &node : std::exchange(oldest, std::move(layers.front().nodes)))
        node->parent = nullptr;
  if (foresight)
    foresight->forgetBefore(firstRank);
  if (aim == Aim::LastSteps)
    order.forgetBefore(firstRank);
}

void LogSearch::search() {
  constexpr uint64_t SlotsBetweenPolls = 1 << 20, SlotsOfOverhead = 256;
  const uint64_t stride = SlotsBetweenPolls / (subject.rules.width + SlotsOfOverhead);
  const Budget &budget = subject.lowering.theBudget();
  uint64_t told = 0;
  for (uint64_t turns = 0, nextPoll = stride; limit == Budget::Limit::None && (!end || aim == Aim::AllStates);) {
    if (!busy.empty() || reachable)
      takeTurn();
    else if (best && best->isPutOff) // No run exists, but try the first unexplained event to see if it is to blame.
      expand(*best, /*mayPutOff=*/false);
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
  keepObserved();
  needsSecondSearch = hasNamedLate && (hasMerged || isGuided);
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
  keepObserved();
  hasMerged = true;
  if (!reachable.emplace(subject).isDone())
    search();
}

std::vector<NodeRef> LogSearch::survivors(size_t past) {
  if (!end && !violatingEnd)
    return {};
  for (const NodeRef &state : furthest()) {
    Node *first = state.get();
    for (size_t length = 0; length < past && first->parent; ++length)
      first = first->parent.get();
    first->parent = nullptr;
  }
  return furthest();
}

} // namespace tenon::logs
