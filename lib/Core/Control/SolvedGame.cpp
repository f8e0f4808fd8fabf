//===- SolvedGame.cpp - Winning regions and strategies --------------------===//

#include "SolvedGame.h"

using namespace llvm;

namespace tenon {

SolvedGame::SolvedGame(const Arena &arena, Player beyond, const Budget &budget)
    : arena(arena), nodesCutOffFromMarking(arena.size()), budget(budget) {
  const ControlProblem &problem = arena.problem;
  for (const StateCondition &goal : problem.liveness)
    recurrenceSets[Controller].push_back(arena.nodesSatisfying(goal));
  if (const std::optional<StateCondition> &last = problem.marking ? problem.marking : problem.buchiCondition)
    recurrenceSets[Controller].push_back(arena.nodesSatisfying(*last));
  for (const StateCondition &assumption : problem.assumptions)
    recurrenceSets[Environment].push_back(arena.nodesSatisfying(assumption));
  for (Player player : {Controller, Environment})
    ranks[player].assign(std::max<size_t>(recurrenceSets[player].size(), 1), std::vector<Rank>(arena.size()));

  BitVector region(arena.size(), true), stuck(arena.size());
  for (Node node = 0; node < arena.size(); ++node)
    stuck[node] =
        arena.isUnexplored[node] ? beyond == Environment : arena.isControllerNode[node] && arena.edges(node).empty();
  removeAttractor(Environment, stuck, region);
  (lostNodes = region).flip();
  if (!problem.marking) {
    if (beyond == Controller)
      removeAttractor(Controller, arena.isUnexplored, region);
    lostNodes |= region.reset(winningRegion(Controller, objective(), region));
    return;
  }
  recurrenceSets[Controller].front() |= arena.isUnexplored;
  while (stuck.any() && hasBudget()) {
    std::vector<uint32_t> distances = distancesTo(0);
    for (Node node = 0; node < arena.size(); ++node)
      stuck[node] = region[node] && distances[node] == Unreachable;
    nodesCutOffFromMarking |= stuck;
    setRanks(Environment, stuck, ++rankCounter);
    removeAttractor(Environment, stuck, region);
    (lostNodes = region).flip();
  }
}

bool SolvedGame::hasBudget() {
  if (exceededLimit == Budget::Limit::None)
    exceededLimit = budget.exceeded();
  return exceededLimit == Budget::Limit::None;
}

SolvedGame::Objective SolvedGame::objective() const {
  Objective spoiling, assumed{.hasRanksPerSet = true}, whole{.hasRanksPerSet = true};
  if (arena.problem.buchiCondition)
    spoiling = {{&recurrenceSets[Controller].back()}, {Objective()}};
  for (const BitVector &assumption : recurrenceSets[Environment]) {
    assumed.setsToVisit.push_back(&assumption);
    assumed.opponentObjectives.push_back(spoiling);
  }
  for (const BitVector &goal : recurrenceSets[Controller]) {
    whole.setsToVisit.push_back(&goal);
    whole.opponentObjectives.push_back(whole.setsToVisit.size() <= arena.problem.liveness.size() ? assumed
                                                                                                 : Objective());
  }
  return whole;
}

/// Returns the part of `region` in which the player wins the objective, by Zielonka's recursion. Each iteration
/// overwrites the ranks, so a node keeps those of the iteration that decided it.
BitVector SolvedGame::winningRegion(Player player, const Objective &objective, BitVector region) {
  Player other = player == Controller ? Environment : Controller;
  size_t count = objective.setsToVisit.size();
  if (count == 0)
    setRanks(player, region, ++rankCounter);
  for (size_t i = 0, unchanged = 0; unchanged < count && region.any() && hasBudget(); i = (i + 1) % count) {
    if (objective.hasRanksPerSet)
      currentSetIndex[player] = i;
    BitVector targets = *objective.setsToVisit[i], avoiding = region;
    targets &= region;
    uint64_t start = ++rankCounter;
    removeAttractor(player, targets, avoiding);
    BitVector given = winningRegion(other, objective.opponentObjectives[i], std::move(avoiding));
    setRanks(player, targets, start);
    removeAttractor(other, given, region);
    unchanged = given.any() ? 0 : unchanged + 1;
  }
  if (objective.hasRanksPerSet)
    currentSetIndex[player].reset();
  return region;
}

void SolvedGame::removeAttractor(Player player, const BitVector &targets, BitVector &region) {
  std::vector<Node> level(targets.set_bits_begin(), targets.set_bits_end());
  if (level.empty())
    return;
  const BitVector before = region;
  region.reset(targets);
  std::vector<uint32_t> escapes(arena.size()); // Each opponent node's remaining moves, counted on first use.
  for (size_t left = region.count(); !level.empty() && left > 0; left -= level.size()) {
    ++rankCounter;
    for (Node node : std::exchange(level, {}))
      for (const Transition &edge : arena.incoming(node)) {
        Node from = edge.target;
        if (!region[from] || !arena.ownerCanChoose(from, edge.action))
          continue;
        if (arena.isControllerNode[from] != (player == Controller)) {
          if (escapes[from] == 0)
            escapes[from] = count_if(arena.edges(from), [&](const Transition &t) {
              return before[t.target] && arena.ownerCanChoose(from, t.action);
            });
          if (--escapes[from] > 0)
            continue;
        }
        region.reset(level.emplace_back(from));
        setRank(player, from, {rankCounter, rankCounter - 1});
      }
  }
}

void SolvedGame::setRank(Player player, Node node, Rank rank) {
  if (currentSetIndex[player])
    ranks[player][*currentSetIndex[player]][node] = rank;
  else
    for (std::vector<Rank> &ofAim : ranks[player])
      ofAim[node] = rank;
}

/// Gives the nodes the rank `own`, and allows the player to move from them to any node already known to be winning.
void SolvedGame::setRanks(Player player, const BitVector &nodes, uint64_t own) {
  for (Node node : nodes.set_bits())
    setRank(player, node, {own, rankCounter});
}

size_t SolvedGame::nextUnvisitedSet(Player player, size_t setIndex, Node node) const {
  for (size_t passed = 0; passed < recurrenceSets[player].size();
       ++passed, setIndex = (setIndex + 1) % recurrenceSets[player].size())
    if (!recurrenceSets[player][setIndex][node])
      return setIndex;
  return 0;
}

std::vector<uint32_t> SolvedGame::distancesTo(size_t goal) const {
  std::vector<uint32_t> distances(arena.size(), Unreachable);
  std::vector<Node> queue;
  BitVector isSettled = lostNodes;
  auto reach = [&](Node node, uint32_t distance) {
    distances[queue.emplace_back(node)] = distance;
    isSettled.set(node);
  };
  for (Node node : recurrenceSets[Controller][goal].set_bits())
    if (!lostNodes[node])
      reach(node, 0);
  for (size_t next = 0; next < queue.size();)
    for (Node node = queue[next++]; const Transition &edge : arena.incoming(node))
      if (!isSettled[edge.target] && isWinningEdge(Controller, goal, edge.target, node))
        reach(edge.target, distances[node] + 1);
  return distances;
}

} // namespace tenon
