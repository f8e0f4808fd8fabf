//===- SolvedGame.h - Winning regions and strategies ----------------------===//

#ifndef TENON_LIB_CORE_CONTROL_SOLVEDGAME_H
#define TENON_LIB_CORE_CONTROL_SOLVEDGAME_H

#include "Arena.h"

#include <array>

namespace tenon {

/// The solution of the explored part of an arena. It is meaningless if the budget runs out.
class SolvedGame {
public:
  using Node = Arena::Node;
  enum Player { Controller, Environment };

  /// Solves the game, assuming that the player `beyond` wins at unexplored nodes.
  SolvedGame(const Arena &arena, Player beyond, const Budget &budget);

  /// Returns the index of the first of the player's recurrence sets, cyclically from `setIndex`, that does not contain
  /// the node. A strategy visits these sets in turn: the controller its goals, and the environment the assumptions.
  size_t nextUnvisitedSet(Player player, size_t setIndex, Node node) const;
  /// Returns true if the edge belongs to the player's winning strategy while it heads for recurrence set `setIndex`.
  bool isWinningEdge(Player player, size_t setIndex, Node from, Node to) const {
    return lostNodes[to] == (player == Environment) &&
           ranks[player][setIndex][to].nodeRank <= ranks[player][setIndex][from].maxSuccessorRank;
  }
  uint64_t rank(Player player, size_t setIndex, Node node) const { return ranks[player][setIndex][node].nodeRank; }
  /// Returns for each node the distance to the goal along edges that keep the controller winning, if the environment
  /// cooperates.
  std::vector<uint32_t> distancesTo(size_t goal) const;
  static constexpr uint32_t Unreachable = UINT32_MAX;

  const Arena &arena;
  /// The nodes at which the controller loses, and the subset from which no marked node is reachable.
  llvm::BitVector lostNodes, nodesCutOffFromMarking;
  /// For each player, the node sets that it must visit infinitely often. With a marking, the controller's only set is
  /// the marked nodes.
  std::array<std::vector<llvm::BitVector>, 2> recurrenceSets;
  Budget::Limit exceededLimit = Budget::Limit::None;

private:
  /// A winning condition. Its player wins by visiting each of `setsToVisit` infinitely often. If the play avoids set i
  /// forever, the opponent wins exactly if `opponentObjectives[i]` is met.
  struct Objective {
    std::vector<const llvm::BitVector *> setsToVisit = {};
    std::vector<Objective> opponentObjectives = {};
    bool hasRanksPerSet =
        false; ///< True if the sets are the player's `recurrenceSets`, so that each gets its own ranks.
  };
  /// A progress measure: the step of the fixpoint computation at which a node was found to be won, and the greatest
  /// such rank that the strategy may move to.
  struct Rank {
    uint64_t nodeRank = 0, maxSuccessorRank = 0;
  };

  Objective objective() const;
  llvm::BitVector winningRegion(Player player, const Objective &objective, llvm::BitVector region);
  /// Removes `targets` from the region, together with their attractor: all nodes from which the player can force the
  /// play there.
  void removeAttractor(Player player, const llvm::BitVector &targets, llvm::BitVector &region);
  void setRank(Player player, Node node, Rank rank);
  void setRanks(Player player, const llvm::BitVector &nodes, uint64_t own);
  bool hasBudget();

  const Budget &budget;
  std::array<std::vector<std::vector<Rank>>, 2> ranks; ///< The ranks, indexed by player, recurrence set and node.
  /// The recurrence set that each player's ranks are being computed for. If it is not set, a rank applies to all sets.
  std::array<std::optional<size_t>, 2> currentSetIndex;
  uint64_t rankCounter = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_CONTROL_SOLVEDGAME_H
