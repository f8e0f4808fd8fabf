//===- SolvedGame.h - Who wins where, and how -----------------------------===//

#ifndef TENON_LIB_CORE_CONTROL_SOLVEDGAME_H
#define TENON_LIB_CORE_CONTROL_SOLVEDGAME_H

#include "Arena.h"

#include <array>

namespace tenon {

/// The solution of the explored part of an arena. If the budget ends, it means nothing.
class SolvedGame {
public:
  using Node = Arena::Node;
  enum Player { Controller, Environment };

  /// `beyond` wins at the nodes that are not explored.
  SolvedGame(const Arena &arena, Player beyond, const Budget &budget);

  /// A player works at one of its aims at a time, in turn: the controller at the goals, and the environment at the
  /// assumptions. This is the next one that the node does not fulfil, from `aim` on.
  size_t nextAim(Player player, size_t aim, Node node) const;
  /// Whether a player who works at an aim still wins if it always takes such edges.
  bool keepsWinning(Player player, size_t aim, Node from, Node to) const {
    return lost[to] == (player == Environment) && ranks[player][aim][to].own <= ranks[player][aim][from].next;
  }
  uint64_t rank(Player player, size_t aim, Node node) const { return ranks[player][aim][node].own; }
  /// For each node the fewest edges to the goal that keep the controller winning, if the environment helps.
  std::vector<uint32_t> distancesTo(size_t goal) const;
  static constexpr uint32_t Far = UINT32_MAX;

  const Arena &arena;
  llvm::BitVector lost, blocked;                    ///< Blocked nodes are lost because no marked one can be reached.
  std::array<std::vector<llvm::BitVector>, 2> aims; ///< By player. A marking is the controller's only aim.
  Budget::Limit limit = Budget::Limit::None;

private:
  /// Its player wins by visiting each set again and again. Where the play avoids one for ever, the other player's
  /// objective beside it decides.
  struct Objective {
    std::vector<const llvm::BitVector *> sets = {};
    std::vector<Objective> otherwise = {};
    bool isOfAims = false; ///< The sets are the player's aims.
  };
  /// When a node was found to be won, and up to when its successor may have been.
  struct Rank {
    uint64_t own = 0, next = 0;
  };

  Objective objective() const;
  llvm::BitVector regionOf(Player player, const Objective &objective, llvm::BitVector region);
  /// Takes `targets` out of the region, and all from where the player can force the play there.
  void attract(Player player, const llvm::BitVector &targets, llvm::BitVector &region);
  void setRank(Player player, Node node, Rank rank);
  void setRanks(Player player, const llvm::BitVector &nodes, uint64_t own);
  bool hasBudget();

  const Budget &budget;
  std::array<std::vector<std::vector<Rank>>, 2> ranks; ///< By player, aim and node.
  std::array<std::optional<size_t>, 2> currentAim;     ///< Without one, a rank is for all aims.
  uint64_t clock = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_CONTROL_SOLVEDGAME_H
