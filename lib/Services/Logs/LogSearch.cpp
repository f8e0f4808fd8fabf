//===- LogSearch.cpp - The search over positions and states ---------------===//

#include "LogSearch.h"

#include <numeric>

using namespace llvm;

namespace tenon::logs {

uint64_t LogSearch::explainedIn(const Row &state) const {
  return std::accumulate(state.begin() + steps.comparing + 1, state.end(), int64_t(0));
}

/// Copies the last steps to a state, so that they stay when the past is forgotten.
static NodeRef copyOfPast(const Node &node, unsigned length) {
  auto copy = makeIntrusiveRefCnt<Node>(node);
  if (node.parent)
    copy->parent = length == 0 ? nullptr : copyOfPast(*node.parent, length - 1);
  return copy;
}

void LogSearch::add(const NeededSteps::Successor &successor, Node *parent) {
  constexpr unsigned StepsBeforeBreach = 32;
  const Row &state = successor.row;
  const Event *event = steps.nextOf(state, steps.firstChain(state));
  if (std::exchange(observedCount, order.observedCount) != order.observedCount && subject.keep(order.observed))
    hasNamedLate |= states != 0;
  uint64_t rank = event ? event->rank : order.count;
  while (layers.size() <= rank - firstRank)
    layers.emplace_back();
  Layer &layer = layers[rank - firstRank];
  subject.keys.make(state, key);
  if (layer.covers(key)) {
    hasMerged = true;
    return;
  }
  ++states;
  auto node = makeIntrusiveRefCnt<Node>(state);
  node->key = key;
  node->parent = parent;
  node->step = successor.step;
  node->message = successor.message;
  if (successor.event) {
    node->line = successor.event->line;
    node->source = successor.event->source;
  }
  if (subject.watch.broken(state))
    node->breach = parent && parent->breach ? parent->breach : copyOfPast(*node, StepsBeforeBreach);
  if (std::pair progress(rank, explainedIn(state)); !best || progress > bestProgress) {
    best = node;
    bestProgress = progress;
  }
  if (NodeRef &last = node->breach ? violatingEnd : end; !event && !last)
    last = node;
  if (event && layer.isDone())
    busy.insert(busy.empty() || busy.back() < rank ? busy.end() : lower_bound(busy, rank), rank);
  layer.add(std::move(node));
}

void LogSearch::expand(Node &node, bool mayPutOff) {
  node.unpack(row);
  node.isPutOff = steps.expand(row, mayPutOff);
  for (const NeededSteps::Successor &successor : steps.successors())
    add(successor, &node);
}

/// Expands a state of the layer at this position in `busy`, which is the first or the last.
void LogSearch::expandIn(size_t layer) {
  Layer &queue = layers[busy[layer] - firstRank];
  Node &node = *queue.nodes[queue.expanded++];
  if (queue.isDone())
    layer == 0 ? busy.pop_front() : busy.pop_back();
  if (queue.hasBetter(node.key))
    hasMerged = true;
  else if (!node.breach || !violatingEnd)
    expand(node, /*mayPutOff=*/true);
}

void LogSearch::forgetPast() {
  for (; layers.size() > 1 && layers.front().isDone(); layers.pop_front())
    if (++firstRank % Remembered == 0 && aim == Aim::LastSteps)
      for (const NodeRef &node : std::exchange(oldest, std::move(layers.front().nodes)))
        node->parent = nullptr;
  if (aim == Aim::LastSteps)
    order.forgetBefore(firstRank);
}

void LogSearch::run(ArrayRef<Row> starts) {
  // The further the first layer lags behind, the more turns it gets. So the lag is bounded unless its states explode.
  constexpr uint64_t LagForTurn = 256, MostTurns = 64, StatesBetweenPolls = 2048;
  const Budget &budget = subject.lowering.theBudget();
  for (Row start : starts) {
    start.resize(steps.comparing);
    start.resize(steps.comparing + 1 + order.chains.size());
    add({std::move(start), nullptr, {}, nullptr}, nullptr);
  }
  for (uint64_t turns = 0, nextPoll = StatesBetweenPolls;
       limit == Budget::Limit::None && (!end || aim == Aim::AllStates);) {
    if (!busy.empty()) {
      bool isDeep = turns++ > std::min<uint64_t>(layers.size() / LagForTurn, MostTurns);
      turns = isDeep ? 0 : turns;
      expandIn(isDeep ? busy.size() - 1 : 0);
      forgetPast();
    } else if (best && best->isPutOff) { // The answer is known, but its first event may not be to blame.
      expand(*best, /*mayPutOff=*/false);
    } else {
      break;
    }
    if (states >= nextPoll || states > budget.stateLimit()) {
      nextPoll = states + StatesBetweenPolls;
      limit = budget.exceededWith(states);
    }
  }
  isBlurred = hasNamedLate && hasMerged;
}

} // namespace tenon::logs
