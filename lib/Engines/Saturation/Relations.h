//===- Relations.h - Events, merged level by level ------------------------===//
//
// A relation gives the successors of each value of its top level, and the relation that then applies to the levels
// below. So events with a common prefix are fired in one pass, and events with a common suffix share cached results. A
// relation is expanded on first use, so merging costs only what the reachable states need.
//
// Priority is a negative guard: a low-priority event applies only if the condition that some high-priority event is
// enabled turns out false while descending the levels.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_RELATIONS_H
#define TENON_LIB_ENGINES_SATURATION_RELATIONS_H

#include "Encoding.h"

#include <deque>
#include <functional>

namespace tenon::diagram {

using RelationId = uint32_t;
constexpr RelationId EmptyRelation = 0;    ///< The empty relation.
constexpr RelationId IdentityRelation = 1; ///< The identity relation.

struct Move {
  uint32_t from, to;
  RelationId next;
  friend auto operator<=>(const Move &, const Move &) = default;
};

/// The moves of a relation at one level.
struct LevelMoves {
  RelationId unchangedNext = EmptyRelation; ///< The relation for the lower levels that applies to every value of this
                                            ///< level, and leaves that value unchanged.
  std::vector<Move> moves;
  /// The index in `moves` at which each value's moves start; empty if few values have moves.
  std::vector<uint32_t> firstMoveOfValue;
  /// If set, computes the moves from a value on demand. The returned array stays valid.
  std::function<llvm::ArrayRef<Move>(uint32_t value)> computeMoves;

  llvm::ArrayRef<Move> movesFrom(uint32_t value) const {
    const Move *first = moves.data(), *last = first + moves.size();
    if (!firstMoveOfValue.empty())
      return {first + firstMoveOfValue[value], first + firstMoveOfValue[value + 1]};
    if (computeMoves)
      return computeMoves(value);
    first = std::partition_point(first, last, [&](const Move &move) { return move.from < value; });
    return {first, std::find_if(first, last, [&](const Move &move) { return move.from != value; })};
  }
};

/// The interface through which saturation reads relations.
class RelationTable {
public:
  virtual ~RelationTable() = default;

  uint32_t topLevel(RelationId id) const { return relationInfos[id].level; }
  /// Returns the moves of a relation at its top level. The reference stays valid.
  const LevelMoves &topLevelMoves(RelationId id) {
    if (!relationInfos[id].moves) {
      LevelMoves &fresh = computedMoves.emplace_back();
      computeTopLevelMoves(id, fresh);
      relationInfos[id].moves = &fresh;
    }
    return *relationInfos[id].moves;
  }
  /// Called for each value of a level before any relation is applied to a node with that value.
  virtual void registerValue(uint32_t /*level*/, uint32_t /*value*/) {}

protected:
  RelationId addRelation(uint32_t level) {
    relationInfos.push_back({level});
    return relationInfos.size() - 1;
  }

private:
  struct RelationInfo {
    uint32_t level = 0;
    const LevelMoves *moves = nullptr;
  };
  virtual void computeTopLevelMoves(RelationId id, LevelMoves &rows) = 0;

  std::vector<RelationInfo> relationInfos = std::vector<RelationInfo>(2);
  std::deque<LevelMoves> computedMoves;
};

/// The transition relations of a network of LTSs, built level by level from its events.
class Relations final : public RelationTable {
public:
  enum class Mode : uint8_t {
    Forward,
    Backward,
    /// Like Forward, but each pair of states has only one path through the relation, so that transitions can be
    /// counted. LevelMoves::unchangedNext then does not apply to a value that has a move to itself.
    ForwardUniquePaths
  };
  /// The ID of a union of Conjunction objects, such as the steps of several events. EmptyRelation and IdentityRelation
  /// are such IDs too.
  using Disjunction = uint32_t;

  /// `levels` has the level of each variable, and `sizes` the number of values of each level from
  /// 0 on.
  Relations(std::vector<uint32_t> levels, std::vector<uint32_t> sizes, Meter &meter);

  Disjunction disjunctionOf(const Conjunction &conjunction);
  /// Returns the union of `rest` and all `singles`, each of which must come from disjunctionOf(). Takes time for the
  /// singles, and for the alternatives of `rest` that start at or above the lowest of them.
  Disjunction unite(llvm::ArrayRef<Disjunction> singles, Disjunction rest = EmptyRelation);
  uint32_t topLevelOfDisjunction(Disjunction choice) const { return alternatives[choice].level; }

  /// Returns the relation with the steps of `choice` from the states in which the condition `unless` does
  /// not hold.
  RelationId relation(Disjunction choice, Disjunction unless = EmptyRelation, Mode mode = Mode::Forward);

private:
  /// A node of the linked list that represents a Disjunction. It holds one alternative: `effect` at `level`, followed
  /// by `below` on the lower levels. `otherAlternatives` is the rest of the list, which is sorted by descending level.
  struct Alternative {
    uint32_t level = 0, effectId = 0;
    Disjunction below = EmptyRelation, otherAlternatives = EmptyRelation;
    const Effect *effect = nullptr;
    bool includesIdentity = false;
  };
  struct RelationKey {
    Disjunction steps = EmptyRelation, blockingCondition = EmptyRelation;
    Mode mode = Mode::Forward;
  };
  Disjunction intern(Alternative term);
  std::vector<Move> extractMovesAtLevel(Disjunction &choice, uint32_t level) const;
  std::vector<Disjunction> blockingConditionsBelow(Disjunction unless, uint32_t level);
  void computeTopLevelMoves(RelationId id, LevelMoves &rows) override;

  std::vector<uint32_t> levelOfVariable, valueCountOfLevel;
  Meter &meter;
  std::vector<Alternative> alternatives;
  std::vector<RelationKey> relationKeys;
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, Disjunction, Disjunction>, Disjunction> alternativeIds;
  llvm::DenseMap<std::tuple<Disjunction, Disjunction, uint8_t>, RelationId> relationIds;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_RELATIONS_H
