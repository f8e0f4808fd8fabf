//===- ShortenPath.cpp - Shorter paths to a fault -------------------------===//
//
// Each heuristic proposes a path. One function replays it, drops the impossible moves, and keeps it if it still leads
// to a fault. So no heuristic needs to know about priority, observers or data. The heuristics take turns, with growing
// shares of work.
//
//===----------------------------------------------------------------------===//

#include "tenon/Core/Search/Walkable.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <queue>

namespace tenon {

namespace {

/// A counterexample: a path to ERROR or a deadlock, with the hashes of its states.
struct Route {
  Walkable::Path moves;
  std::vector<uint64_t> keys; ///< The hash of the state before each move, and of the final state.

  size_t size() const { return moves.size(); }
};

/// Returns the hash of the current state, as a valid DenseMap key.
uint64_t keyOf(const Walkable &system) {
  return system.hash() >> 1;
}

void goAlong(Walkable &system, llvm::ArrayRef<Walkable::Move> moves) {
  system.restart();
  for (Walkable::Move move : moves)
    system.take(move);
}

/// A best-first search for a shortcut from one state of a counterexample, either to a fault or to a later state of that counterexample.
class ShortcutSearch {
public:
  /// Prepares a search from position `from` of the counterexample toward position `to`. A node's cost is its depth plus `weight / 2` times its estimated distance, so weight 0 gives a breadth-first search.
  ShortcutSearch(Walkable &system, const Route &route, size_t from, size_t to, unsigned weight);

  /// Searches until the system's total work reaches `until`. Returns the shortest path to a fault that was found, or nullopt if it is no shorter than the given counterexample.
  std::optional<Walkable::Path> run(Work until);
  /// Returns true if the search was exhaustive, so that no better shortcut exists.
  bool isComplete() const { return isExact && open.empty(); }

private:
  struct Node {
    Walkable::Move move;
    uint32_t parent, steps, estimate;
    uint32_t stored = 0; ///< The index of the node's state in `states`, once it is expanded.
  };

  void expand(uint32_t node);
  void visit(uint32_t parent, Walkable::Move move);
  void propose(uint32_t node, size_t rejoins);

  Walkable &system;
  const Route &route;
  size_t from;
  unsigned weight;
  Walkable::State target;
  llvm::DenseMap<uint64_t, uint32_t> onRoute, stepsTo;
  std::vector<Node> nodes;
  std::vector<Walkable::State> states;
  /// An entry of the priority queue: a priority and a node index. Priorities compare by cost, and then by estimated distance.
  using Entry = std::pair<uint64_t, uint32_t>;
  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open;
  bool isExact = true;
  size_t bestLength, bestRejoins = 0;
  uint32_t bestNode = 0;
};

class Shortener {
public:
  Shortener(Walkable &system, Work work) : system(system), work(work), walker(system, DefaultSeed) {}
  Walkable::Path run(const Walkable::Path &path);

private:
  bool mayGoOn() { return system.work() < shareEnd && system.goesOn(); }
  void allow(Work share) { shareEnd = std::min(system.work() + share, end); }
  bool adopt(Route &route, llvm::ArrayRef<Walkable::Move> moves);
  void keepCauses(Route &route);
  bool leaveOut(Route &route, llvm::BitVector &isOut, size_t first, size_t count, size_t horizon);
  void leaveOutPieces(Route &route, size_t piece, size_t horizon);
  void prune(Route &route, size_t horizon);
  bool shortcut(Route &route, size_t from, size_t to, unsigned weight, Work share);
  void shortcutWindows(Route &route, size_t window, Work share);
  void walkAnew(Route &route);

  Walkable &system;
  Work work, end = 0, shareEnd = 0;
  Walker walker;
};

} // namespace

//===----------------------------------------------------------------------===//
// Shortcuts
//===----------------------------------------------------------------------===//

ShortcutSearch::ShortcutSearch(Walkable &system, const Route &route, size_t from, size_t to, unsigned weight)
    : system(system), route(route), from(from), weight(weight), bestLength(route.size()) {
  goAlong(system, llvm::ArrayRef(route.moves).take_front(from));
  Walkable::State start = system.state();
  for (size_t i = from; i < to; ++i) {
    system.take(route.moves[i]);
    onRoute[route.keys[i + 1]] = i + 1;
  }
  if (system.hasFailed())
    system.undo();
  target = system.state();
  system.load(start);
  uint32_t estimate = 0;
  for (uint32_t cell = 0; weight != 0 && cell < start.size(); ++cell)
    estimate += system.distance(cell, start[cell], target[cell]);
  nodes.push_back({{}, 0, 0, estimate});
  stepsTo[keyOf(system)] = 0;
  open.emplace(0, 0);
  system.count(500 + 30 * (to - from));
}

void ShortcutSearch::propose(uint32_t node, size_t rejoins) {
  if (size_t length = from + nodes[node].steps + route.size() - rejoins; length < bestLength) {
    bestLength = length;
    bestNode = node;
    bestRejoins = rejoins;
  }
}

/// Records the state that the system has just reached from `parent` by `move`, and queues it unless it is known or has
/// failed.
void ShortcutSearch::visit(uint32_t parent, Walkable::Move move) {
  Node node{move, parent, nodes[parent].steps + 1, nodes[parent].estimate};
  auto number = static_cast<uint32_t>(nodes.size());
  if (system.hasFailed()) {
    nodes.push_back(node);
    return propose(number, route.size());
  }
  system.count(40);
  auto [known, isNew] = stepsTo.try_emplace(keyOf(system), node.steps);
  if (!isNew && known->second <= node.steps)
    return;
  known->second = node.steps;
  for (auto [cell, before] : weight == 0 ? llvm::ArrayRef<Walkable::Change>() : system.changes())
    node.estimate +=
        system.distance(cell, system.state()[cell], target[cell]) - system.distance(cell, before, target[cell]);
  nodes.push_back(node);
  system.count(90);
  if (auto later = onRoute.find(keyOf(system)); later != onRoute.end())
    propose(number, later->second);
  uint64_t cost = 2 * uint64_t(node.steps) + uint64_t(weight) * node.estimate;
  open.emplace(cost << 24 | std::min(node.estimate, (1U << 24) - 1), number);
}

void ShortcutSearch::expand(uint32_t node) {
  constexpr uint64_t MaxChoices = 64;
  if (node != 0) {
    system.load(states[nodes[nodes[node].parent].stored]);
    system.take(nodes[node].move);
  }
  if (system.isDeadlock())
    return propose(node, route.size());
  nodes[node].stored = states.size();
  states.push_back(system.state());
  system.count(150 + 2 * system.state().size());
  llvm::SmallVector<std::pair<uint32_t, uint64_t>, 32> rules;
  for (uint32_t rule : system.enabled())
    rules.emplace_back(rule, system.choices(rule));
  for (auto [rule, choices] : rules) {
    isExact &= choices <= MaxChoices;
    for (uint64_t choice = 0; choice < std::min(choices, MaxChoices); ++choice)
      if (system.take({rule, choice})) {
        visit(node, {rule, choice});
        system.undo();
      }
  }
}

std::optional<Walkable::Path> ShortcutSearch::run(Work until) {
  while (!open.empty() && system.work() < until && system.goesOn()) {
    uint32_t node = open.top().second;
    open.pop();
    system.count(80);
    if (from + nodes[node].steps >= bestLength)
      continue;
    expand(node);
    if (weight != 0 && nodes[node].estimate == 0 && node != 0)
      break;
  }
  if (bestLength == route.size())
    return std::nullopt;
  Walkable::Path path(route.moves.begin(), route.moves.begin() + static_cast<ptrdiff_t>(from));
  path.resize(from + nodes[bestNode].steps);
  for (uint32_t node = bestNode; node != 0; node = nodes[node].parent)
    path[from + nodes[node].steps - 1] = nodes[node].move;
  llvm::append_range(path, llvm::drop_begin(route.moves, bestRejoins));
  return path;
}

/// Searches for a shortcut from position `from`, and applies it to the route. Returns true if the search was
/// exhaustive.
bool Shortener::shortcut(Route &route, size_t from, size_t to, unsigned weight, Work share) {
  allow(share);
  if (!mayGoOn())
    return false;
  ShortcutSearch search(system, route, from, to, weight);
  allow(share);
  if (std::optional<Walkable::Path> path = search.run(shareEnd); path && adopt(route, *path))
    keepCauses(route);
  return search.isComplete();
}

/// Searches for shortcuts within windows of the route that overlap by half. The windows go backward, so that a shortcut
/// does not shift the remaining ones.
void Shortener::shortcutWindows(Route &route, size_t window, Work share) {
  Work each = share / (2 * route.size() / window + 1), last = system.work() + 2 * share;
  for (size_t to = route.size(); to > window / 2 && system.work() < last; to -= window / 2) {
    to = std::min(to, route.size());
    shortcut(route, to - std::min(to, window), to, /*weight=*/4, each);
    to = std::max(to, window / 2);
  }
}

//===----------------------------------------------------------------------===//
// Removing moves
//===----------------------------------------------------------------------===//

/// Replays the moves up to the first fault, skipping impossible ones and cutting out loops. The result replaces the
/// route if it ends in a fault, and the route is empty or at least as long. Returns true in that case.
bool Shortener::adopt(Route &route, llvm::ArrayRef<Walkable::Move> moves) {
  system.restart();
  Route found{{}, {keyOf(system)}};
  llvm::DenseMap<uint64_t, uint32_t> positions(moves.size() + 1);
  positions[keyOf(system)] = 0;
  for (Walkable::Move move : moves) {
    if (!system.goesOn())
      return false;
    if (!system.take(move))
      continue;
    system.count(40);
    uint32_t &position = positions.try_emplace(keyOf(system), UINT32_MAX).first->second;
    if (position < found.keys.size() && found.keys[position] == keyOf(system)) {
      found.moves.resize(position);
      found.keys.resize(position + 1);
    } else {
      position = found.keys.size();
      found.moves.push_back(move);
      found.keys.push_back(keyOf(system));
    }
  }
  if (!system.isFault() || (!route.keys.empty() && found.size() > route.size()))
    return false;
  route = std::move(found);
  return true;
}

/// Reduces a route to ERROR to its causal past: the last move, and each move that changes a part which a later kept
/// move uses.
void Shortener::keepCauses(Route &route) {
  std::vector<uint32_t> changed;
  std::vector<size_t> starts;
  system.restart();
  for (Walkable::Move move : route.moves) {
    system.take(move);
    starts.push_back(changed.size());
    for (Walkable::Change change : system.changes())
      changed.push_back(system.ownerOf(change.cell));
  }
  if (!system.hasFailed())
    return;
  llvm::BitVector matters(system.state().size());
  Walkable::Path causes;
  for (size_t i = route.size(); i-- > 0; changed.resize(starts[i])) {
    if (!causes.empty() && llvm::none_of(llvm::drop_begin(changed, starts[i]), [&](uint32_t p) { return matters[p]; }))
      continue;
    causes.push_back(route.moves[i]);
    for (uint32_t part : system.partsOf(route.moves[i].rule))
      matters.set(part);
  }
  system.count(30 * route.size());
  std::reverse(causes.begin(), causes.end());
  adopt(route, causes);
}

/// Tries to remove `count` moves from index `first` on, along with later moves that become impossible. The system must
/// be in the state before `first`. If it rejoins the route within `horizon` moves or ends in a fault, this marks the
/// removed moves in `isOut` and returns true.
bool Shortener::leaveOut(Route &route, llvm::BitVector &isOut, size_t first, size_t count, size_t horizon) {
  llvm::SmallVector<size_t, 64> impossible;
  llvm::SmallVector<uint64_t, 64> keys(count, keyOf(system));
  size_t next = first + count;
  for (size_t tried = 0; next < route.size() && !system.hasFailed() && keys.back() != route.keys[next]; ++next) {
    if (!isOut[next] && (++tried > horizon || !system.goesOn()))
      return false;
    if (!isOut[next] && !system.take(route.moves[next]))
      impossible.push_back(next);
    keys.push_back(keyOf(system));
    system.count(4);
  }
  if (system.hasFailed() || keys.back() != route.keys[next]) {
    if (!system.isFault())
      return false;
    route.moves.resize(next);
  }
  isOut.set(first, first + count);
  for (size_t move : impossible)
    isOut.set(move);
  llvm::copy(keys, &route.keys[first + 1]);
  return true;
}

void Shortener::leaveOutPieces(Route &route, size_t piece, size_t horizon) {
  llvm::BitVector isOut(route.size());
  Walkable::Path kept;
  Walkable::State before;
  system.restart();
  for (size_t first = 0; first < route.size() && !system.hasFailed();) {
    size_t count = isOut[first] ? 1 : std::min(piece, route.size() - first);
    if (!isOut[first] && mayGoOn()) {
      before = system.state();
      system.count(40 + before.size() / 4);
      leaveOut(route, isOut, first, count, horizon);
      system.load(before);
    }
    for (; count > 0; --count, ++first)
      if (!isOut[first] && system.take(route.moves[first]))
        kept.push_back(route.moves[first]);
  }
  if (isOut.any())
    adopt(route, kept);
}

/// Removes ever smaller pieces from the route. Large pieces come first, because they quickly make a long route cheap to
/// replay.
void Shortener::prune(Route &route, size_t horizon) {
  for (size_t piece = route.size() / 2; piece > 1 && mayGoOn(); piece = std::min(piece, route.size()) / 2)
    leaveOutPieces(route, piece, horizon + 4 * piece);
  for (size_t before = SIZE_MAX; route.size() < before && mayGoOn();) {
    before = route.size();
    leaveOutPieces(route, 1, horizon);
    keepCauses(route);
  }
}

//===----------------------------------------------------------------------===//
// The main loop
//===----------------------------------------------------------------------===//

/// Takes new random walks from points of the route, in search of a nearer fault or a shorter path. Each walk is pruned
/// before it is compared with the route.
void Shortener::walkAnew(Route &route) {
  constexpr size_t Slack = 4, Horizon = 64;
  for (size_t turn = 0; mayGoOn(); ++turn) {
    size_t from = route.size() * (turn % 4) / 4 * (turn / 4 % 2);
    Walkable::Path path(route.moves.begin(), route.moves.begin() + static_cast<ptrdiff_t>(from));
    goAlong(system, path);
    if (!walker.walk(Slack * (route.size() - from)))
      continue;
    llvm::append_range(path, walker.path());
    Route other;
    if (!adopt(other, path))
      continue;
    keepCauses(other);
    if (other.size() < 2 * route.size())
      prune(other, Horizon);
    if (other.size() <= route.size())
      route = std::move(other);
  }
}

Walkable::Path Shortener::run(const Walkable::Path &path) {
  Route route;
  if (!adopt(route, path))
    return path;
  keepCauses(route);
  end = system.work() + work;
  size_t horizon = 32;
  for (Work share = work / 256 + 1; route.size() != 0 && system.work() < end && system.goesOn(); share *= 2) {
    if (shortcut(route, 0, route.size(), /*weight=*/0, share))
      break;
    shortcut(route, 0, route.size(), /*weight=*/8, share);
    allow(4 * share);
    prune(route, horizon *= 2);
    shortcut(route, 0, route.size(), /*weight=*/3, share);
    shortcutWindows(route, horizon / 4, share);
    allow(2 * share);
    walkAnew(route);
  }
  // Replay the result, since a hash collision could have produced an invalid path.
  system.restart();
  bool isValid = llvm::all_of(route.moves, [&](Walkable::Move move) { return system.take(move); }) && system.isFault();
  return isValid ? route.moves : path;
}

Walkable::Path shortenPath(Walkable &system, const Walkable::Path &path, Work work) {
  Walkable::Path shorter = Shortener(system, work).run(path);
  system.report();
  return shorter;
}

} // namespace tenon
