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
constexpr RelationId Never = 0; ///< The empty relation.
constexpr RelationId Same = 1;  ///< The identity relation.

struct Move {
  uint32_t from, to;
  RelationId next;
  friend auto operator<=>(const Move &, const Move &) = default;
};

/// The moves of a relation at one level.
struct Rows {
  RelationId skip = Never; ///< The relation for the lower levels that applies to every value of this level, and leaves that value unchanged.
  std::vector<Move> moves;
  /// The index in `moves` at which each value's moves start; empty if few values have moves.
  std::vector<uint32_t> starts;
  /// If set, computes the moves from a value on demand. The returned array stays valid.
  std::function<llvm::ArrayRef<Move>(uint32_t value)> computeMoves;

  llvm::ArrayRef<Move> of(uint32_t value) const {
    const Move *first = moves.data(), *last = first + moves.size();
    if (!starts.empty())
      return {first + starts[value], first + starts[value + 1]};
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

  uint32_t top(RelationId id) const { return tops[id].level; }
  /// Returns the moves of a relation at its top level. The reference stays valid.
  const Rows &rows(RelationId id) {
    if (!tops[id].rows) {
      Rows &fresh = expanded.emplace_back();
      expand(id, fresh);
      tops[id].rows = &fresh;
    }
    return *tops[id].rows;
  }
  /// Called for each value of a level before any relation is applied to a node with that value.
  virtual void noteValue(uint32_t /*level*/, uint32_t /*value*/) {}

protected:
  RelationId addRelation(uint32_t level) {
    tops.push_back({level});
    return tops.size() - 1;
  }

private:
  struct Top {
    uint32_t level = 0;
    const Rows *rows = nullptr;
  };
  virtual void expand(RelationId id, Rows &rows) = 0;

  std::vector<Top> tops = std::vector<Top>(2);
  std::deque<Rows> expanded;
};

/// The transition relations of a network of LTSs, built level by level from its events.
class Relations final : public RelationTable {
public:
  enum class Mode : uint8_t {
    Forward,
    Backward,
    /// Like Forward, but each pair of states has only one path through the relation, so that transitions can be counted. LevelMoves::unchangedNext then does not apply to a value that has a move to itself.
    Distinct
  };
  /// The ID of a union of Conjunction objects, such as the steps of several events. EmptyRelation and IdentityRelation are such IDs too.
  using Choice = uint32_t;

  /// `levels` has the level of each variable, and `sizes` the number of values of each level from 0 on.
  Relations(std::vector<uint32_t> levels, std::vector<uint32_t> sizes, Meter &meter);

  Choice choiceOf(const Conjunction &conjunction);
  /// Returns the union of `rest` and all `singles`, each of which must come from disjunctionOf(). Takes time for the singles, and for the alternatives of `rest` that start at or above the lowest of them.
  Choice unite(llvm::ArrayRef<Choice> singles, Choice rest = Never);
  uint32_t topOfChoice(Choice choice) const { return terms[choice].level; }

  /// Returns the relation with the steps of `choice` from the states in which the condition `unless` does not hold.
  RelationId relation(Choice choice, Choice unless = Never, Mode mode = Mode::Forward);

private:
  /// A node of the linked list that represents a Disjunction. It holds one alternative: `effect` at `level`, followed by `below` on the lower levels. `otherAlternatives` is the rest of the list, which is sorted by descending level.
  struct Term {
    uint32_t level = 0, number = 0;
    Choice next = Never, other = Never;
    const Effect *effect = nullptr;
    bool hasSame = false;
  };
  struct Head {
    Choice choice = Never, unless = Never;
    Mode mode = Mode::Forward;
  };
  Choice intern(Term term);
  std::vector<Move> split(Choice &choice, uint32_t level) const;
  std::vector<Choice> guardsBelow(Choice unless, uint32_t level);
  void expand(RelationId id, Rows &rows) override;

  std::vector<uint32_t> levels, sizes;
  Meter &meter;
  std::vector<Term> terms;
  std::vector<Head> heads;
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, Choice, Choice>, Choice> termNumbers;
  llvm::DenseMap<std::tuple<Choice, Choice, uint8_t>, RelationId> headNumbers;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_RELATIONS_H
