//===- ShortenPath.cpp - Shorter paths to a fault -------------------------===//
//
// Each heuristic proposes a path. One function replays it, drops the impossible moves, and keeps it if it still leads
// to a fault. So no heuristic needs to know about priority, observers or data. The heuristics take turns, with growing
// shares of work.
//
//===----------------------------------------------------------------------===//

#include "tenon/Core/Search/Walkable.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <queue>

namespace tenon {

namespace {

/// A counterexample: a path to ERROR or a deadlock, with the hashes of its states.
struct Counterexample {
  Walkable::Path moves;
  std::vector<uint64_t> stateHashes; ///< The hash of the state before each move, and of the final state.

  size_t size() const { return moves.size(); }
};

/// Returns the hash of the current state, as a valid DenseMap key.
uint64_t keyOf(const Walkable &system) {
  return system.hash() >> 1;
}

void replayMoves(Walkable &system, llvm::ArrayRef<Walkable::Move> moves) {
  system.restart();
  for (Walkable::Move move : moves)
    system.tryMove(move);
}

/// A best-first search for a shortcut from one state of a counterexample, either to a fault or to a later state of that
/// counterexample.
class ShortcutSearch {
public:
  /// Prepares a search from position `from` of the counterexample toward position `to`. A node's cost is its depth plus
  /// `weight / 2` times its estimated distance, so weight 0 gives a breadth-first search.
  ShortcutSearch(Walkable &system, const Counterexample &route, size_t from, size_t to, unsigned weight);

  /// Searches until the system's total work reaches `until`. Returns the shortest path to a fault that was found, or
  /// nullopt if it is no shorter than the given counterexample.
  std::optional<Walkable::Path> run(Work until);
  /// Returns true if the search was exhaustive, so that no better shortcut exists.
  bool isComplete() const { return hasTriedAllChoices && open.empty(); }

private:
  struct Node {
    Walkable::Move move;
    uint32_t parent, steps, estimate;
    uint32_t stateIndex = 0; ///< The index of the node's state in `states`, once it is expanded.
  };

  void expand(uint32_t node);
  void visit(uint32_t parent, Walkable::Move move);
  void recordShortcut(uint32_t node, size_t rejoins);

  Walkable &system;
  const Counterexample &route;
  size_t from;
  unsigned weight;
  Walkable::State target;
  llvm::DenseMap<uint64_t, uint32_t> positionOfStateHash, depthOfStateHash;
  std::vector<Node> nodes;
  std::vector<Walkable::State> states;
  /// An entry of the priority queue: a priority and a node index. Priorities compare by cost, and then by estimated
  /// distance.
  using Entry = std::pair<uint64_t, uint32_t>;
  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open;
  bool hasTriedAllChoices = true;
  size_t bestLength, bestRejoinPosition = 0;
  uint32_t bestNode = 0;
};

class Shortener {
public:
  Shortener(Walkable &system, Work work) : system(system), work(work), walker(system, DefaultSeed) {}
  Walkable::Path run(const Walkable::Path &path);

private:
  bool hasWorkLeft() { return system.work() < shareWorkLimit && system.isWithinBudget(); }
  void beginWorkShare(Work share) { shareWorkLimit = std::min(system.work() + share, totalWorkLimit); }
  bool replaceIfNoLonger(Counterexample &route, llvm::ArrayRef<Walkable::Move> moves);
  void sliceToCausalPast(Counterexample &route);
  bool tryRemoveMoves(Counterexample &route, llvm::BitVector &isOut, size_t first, size_t count, size_t horizon);
  void removeChunks(Counterexample &route, size_t piece, size_t horizon);
  void prune(Counterexample &route, size_t horizon);
  bool shortcut(Counterexample &route, size_t from, size_t to, unsigned weight, Work share);
  void shortcutWindows(Counterexample &route, size_t window, Work share);
  void tryNewRandomWalks(Counterexample &route);

  Walkable &system;
  Work work, totalWorkLimit = 0, shareWorkLimit = 0;
  Walker walker;
};

} // namespace

//===----------------------------------------------------------------------===//
// Shortcuts
//===----------------------------------------------------------------------===//

ShortcutSearch::ShortcutSearch(Walkable &system, const Counterexample &route, size_t from, size_t to, unsigned weight)
    : system(system), route(route), from(from), weight(weight), bestLength(route.size()) {
  replayMoves(system, llvm::ArrayRef(route.moves).take_front(from));
  Walkable::State start = system.state();
  for (size_t i = from; i < to; ++i) {
    system.tryMove(route.moves[i]);
    positionOfStateHash[route.stateHashes[i + 1]] = i + 1;
  }
  if (system.hasFailed())
    system.undo();
  target = system.state();
  system.load(start);
  uint32_t estimate = 0;
  for (uint32_t cell = 0; weight != 0 && cell < start.size(); ++cell)
    estimate += system.distance(cell, start[cell], target[cell]);
  nodes.push_back({{}, 0, 0, estimate});
  depthOfStateHash[keyOf(system)] = 0;
  open.emplace(0, 0);
  system.countWork(500 + 30 * (to - from));
}

void ShortcutSearch::recordShortcut(uint32_t node, size_t rejoins) {
  if (size_t length = from + nodes[node].steps + route.size() - rejoins; length < bestLength) {
    bestLength = length;
    bestNode = node;
    bestRejoinPosition = rejoins;
  }
}

/// Records the state that the system has just reached from `parent` by `move`, and queues it unless it is known or has
/// failed.
void ShortcutSearch::visit(uint32_t parent, Walkable::Move move) {
  Node node{move, parent, nodes[parent].steps + 1, nodes[parent].estimate};
  auto number = static_cast<uint32_t>(nodes.size());
  if (system.hasFailed()) {
    nodes.push_back(node);
    return recordShortcut(number, route.size());
  }
  system.countWork(40);
  auto [known, isNew] = depthOfStateHash.try_emplace(keyOf(system), node.steps);
  if (!isNew && known->second <= node.steps)
    return;
  known->second = node.steps;
  for (auto [cell, before] : weight == 0 ? llvm::ArrayRef<Walkable::Change>() : system.changes())
    node.estimate +=
        system.distance(cell, system.state()[cell], target[cell]) - system.distance(cell, before, target[cell]);
  nodes.push_back(node);
  system.countWork(90);
  if (auto later = positionOfStateHash.find(keyOf(system)); later != positionOfStateHash.end())
    recordShortcut(number, later->second);
  uint64_t cost = 2 * uint64_t(node.steps) + uint64_t(weight) * node.estimate;
  open.emplace(cost << 24 | std::min(node.estimate, (1U << 24) - 1), number);
}

void ShortcutSearch::expand(uint32_t node) {
  if (node != 0) {
    system.load(states[nodes[nodes[node].parent].stateIndex]);
    system.tryMove(nodes[node].move);
  }
  if (system.isDeadlock())
    return recordShortcut(node, route.size());
  nodes[node].stateIndex = states.size();
  states.push_back(system.state());
  system.countWork(150 + 2 * system.state().size());
  llvm::SmallVector<std::pair<uint32_t, uint64_t>, 32> rules;
  for (uint32_t rule : system.enabledRules())
    rules.emplace_back(rule, system.choiceCountOf(rule));
  for (auto [rule, choices] : rules) {
    hasTriedAllChoices &= choices <= tuning::MaxShortcutChoicesPerRule;
    for (uint64_t choice = 0; choice < std::min(choices, tuning::MaxShortcutChoicesPerRule); ++choice)
      if (system.tryMove({rule, choice})) {
        visit(node, {rule, choice});
        system.undo();
      }
  }
}

std::optional<Walkable::Path> ShortcutSearch::run(Work until) {
  while (!open.empty() && system.work() < until && system.isWithinBudget()) {
    uint32_t node = open.top().second;
    open.pop();
    system.countWork(80);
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
  llvm::append_range(path, llvm::drop_begin(route.moves, bestRejoinPosition));
  return path;
}

/// Searches for a shortcut from position `from`, and applies it to the route. Returns true if the search was
/// exhaustive.
bool Shortener::shortcut(Counterexample &route, size_t from, size_t to, unsigned weight, Work share) {
  beginWorkShare(share);
  if (!hasWorkLeft())
    return false;
  ShortcutSearch search(system, route, from, to, weight);
  beginWorkShare(share);
  if (std::optional<Walkable::Path> path = search.run(shareWorkLimit); path && replaceIfNoLonger(route, *path))
    sliceToCausalPast(route);
  return search.isComplete();
}

/// Searches for shortcuts within windows of the route that overlap by half. The windows go backward, so that a shortcut
/// does not shift the remaining ones.
void Shortener::shortcutWindows(Counterexample &route, size_t window, Work share) {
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
bool Shortener::replaceIfNoLonger(Counterexample &route, llvm::ArrayRef<Walkable::Move> moves) {
  system.restart();
  Counterexample found{{}, {keyOf(system)}};
  llvm::DenseMap<uint64_t, uint32_t> positions(moves.size() + 1);
  positions[keyOf(system)] = 0;
  for (Walkable::Move move : moves) {
    if (!system.isWithinBudget())
      return false;
    if (!system.tryMove(move))
      continue;
    system.countWork(40);
    uint32_t &position = positions.try_emplace(keyOf(system), UINT32_MAX).first->second;
    if (position < found.stateHashes.size() && found.stateHashes[position] == keyOf(system)) {
      found.moves.resize(position);
      found.stateHashes.resize(position + 1);
    } else {
      position = found.stateHashes.size();
      found.moves.push_back(move);
      found.stateHashes.push_back(keyOf(system));
    }
  }
  if (!system.isFault() || (!route.stateHashes.empty() && found.size() > route.size()))
    return false;
  route = std::move(found);
  return true;
}

/// Reduces a route to ERROR to its causal past: the last move, and each move that changes a part which a later kept
/// move uses.
void Shortener::sliceToCausalPast(Counterexample &route) {
  std::vector<uint32_t> changed;
  std::vector<size_t> starts;
  system.restart();
  for (Walkable::Move move : route.moves) {
    system.tryMove(move);
    starts.push_back(changed.size());
    for (Walkable::Change change : system.changes())
      changed.push_back(system.partOfSlot(change.slot));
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
  system.countWork(30 * route.size());
  std::reverse(causes.begin(), causes.end());
  replaceIfNoLonger(route, causes);
}

/// Tries to remove `count` moves from index `first` on, along with later moves that become impossible. The system must
/// be in the state before `first`. If it rejoins the route within `horizon` moves or ends in a fault, this marks the
/// removed moves in `isOut` and returns true.
bool Shortener::tryRemoveMoves(Counterexample &route, llvm::BitVector &isOut, size_t first, size_t count,
                               size_t horizon) {
  llvm::SmallVector<size_t, 64> impossible;
  llvm::SmallVector<uint64_t, 64> keys(count, keyOf(system));
  size_t next = first + count;
  for (size_t tried = 0; next < route.size() && !system.hasFailed() && keys.back() != route.stateHashes[next]; ++next) {
    if (!isOut[next] && (++tried > horizon || !system.isWithinBudget()))
      return false;
    if (!isOut[next] && !system.tryMove(route.moves[next]))
      impossible.push_back(next);
    keys.push_back(keyOf(system));
    system.countWork(4);
  }
  if (system.hasFailed() || keys.back() != route.stateHashes[next]) {
    if (!system.isFault())
      return false;
    route.moves.resize(next);
  }
  isOut.set(first, first + count);
  for (size_t move : impossible)
    isOut.set(move);
  llvm::copy(keys, &route.stateHashes[first + 1]);
  return true;
}

void Shortener::removeChunks(Counterexample &route, size_t piece, size_t horizon) {
  llvm::BitVector isOut(route.size());
  Walkable::Path kept;
  Walkable::State before;
  system.restart();
  for (size_t first = 0; first < route.size() && !system.hasFailed();) {
    size_t count = isOut[first] ? 1 : std::min(piece, route.size() - first);
    if (!isOut[first] && hasWorkLeft()) {
      before = system.state();
      system.countWork(40 + before.size() / 4);
      tryRemoveMoves(route, isOut, first, count, horizon);
      system.load(before);
    }
    for (; count > 0; --count, ++first)
      if (!isOut[first] && system.tryMove(route.moves[first]))
        kept.push_back(route.moves[first]);
  }
  if (isOut.any())
    replaceIfNoLonger(route, kept);
}

/// Removes ever smaller pieces from the route. Large pieces come first, because they quickly make a long route cheap to
/// replay.
void Shortener::prune(Counterexample &route, size_t horizon) {
  for (size_t piece = route.size() / 2; piece > 1 && hasWorkLeft(); piece = std::min(piece, route.size()) / 2)
    removeChunks(route, piece, horizon + 4 * piece);
  for (size_t before = SIZE_MAX; route.size() < before && hasWorkLeft();) {
    before = route.size();
    removeChunks(route, 1, horizon);
    sliceToCausalPast(route);
  }
}

//===----------------------------------------------------------------------===//
// The main loop
//===----------------------------------------------------------------------===//

/// Takes new random walks from points of the route, in search of a nearer fault or a shorter path. Each walk is pruned
/// before it is compared with the route.
void Shortener::tryNewRandomWalks(Counterexample &route) {
  for (size_t turn = 0; hasWorkLeft(); ++turn) {
    size_t from = route.size() * (turn % 4) / 4 * (turn / 4 % 2);
    Walkable::Path path(route.moves.begin(), route.moves.begin() + static_cast<ptrdiff_t>(from));
    replayMoves(system, path);
    if (!walker.walk(tuning::ShorteningWalkLengthFactor * (route.size() - from)))
      continue;
    llvm::append_range(path, walker.path());
    Counterexample other;
    if (!replaceIfNoLonger(other, path))
      continue;
    sliceToCausalPast(other);
    if (other.size() < 2 * route.size())
      prune(other, tuning::NewWalkRejoinHorizon);
    if (other.size() <= route.size())
      route = std::move(other);
  }
}

Walkable::Path Shortener::run(const Walkable::Path &path) {
  Counterexample route;
  if (!replaceIfNoLonger(route, path))
    return path;
  sliceToCausalPast(route);
  totalWorkLimit = system.work() + work;
  size_t horizon = 32;
  for (Work share = work / 256 + 1; route.size() != 0 && system.work() < totalWorkLimit && system.isWithinBudget();
       share *= 2) {
    if (shortcut(route, 0, route.size(), /*weight=*/0, share))
      break;
    shortcut(route, 0, route.size(), /*weight=*/8, share);
    beginWorkShare(4 * share);
    prune(route, horizon *= 2);
    shortcut(route, 0, route.size(), /*weight=*/3, share);
    shortcutWindows(route, horizon / 4, share);
    beginWorkShare(2 * share);
    tryNewRandomWalks(route);
  }
  // Replay the result, since a hash collision could have produced an invalid path.
  system.restart();
  bool isValid =
      llvm::all_of(route.moves, [&](Walkable::Move move) { return system.tryMove(move); }) && system.isFault();
  return isValid ? route.moves : path;
}

Walkable::Path shortenPath(Walkable &system, const Walkable::Path &path, Work work) {
  Walkable::Path shorter = Shortener(system, work).run(path);
  system.chargeBudget();
  return shorter;
}

} // namespace tenon
