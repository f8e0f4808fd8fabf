//===- Relations.cpp - Events, merged level by level ----------------------===//

#include "Relations.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

using namespace llvm;

namespace tenon::diagram {

Relations::Relations(std::vector<uint32_t> levels, std::vector<uint32_t> sizes, Meter &meter)
    : levelOfVariable(std::move(levels)), valueCountOfLevel(std::move(sizes)), meter(meter), alternatives(2),
      relationKeys(2) {
  alternatives[IdentityRelation].includesIdentity = true;
}

Relations::Disjunction Relations::intern(Alternative term) {
  auto [known, isNew] =
      alternativeIds.try_emplace({term.level, term.effectId, term.below, term.otherAlternatives}, alternatives.size());
  term.includesIdentity = alternatives[term.otherAlternatives].includesIdentity;
  if (isNew)
    alternatives.push_back(term);
  meter.spend(isNew ? 150 : 50);
  return known->second;
}

Relations::Disjunction Relations::disjunctionOf(const Conjunction &conjunction) {
  Conjunction parts = conjunction;
  sort(parts, [&](const VariableEffect &a, const VariableEffect &b) {
    return levelOfVariable[a.variable] < levelOfVariable[b.variable];
  });
  Disjunction choice = IdentityRelation;
  for (const VariableEffect &part : parts)
    choice = intern({levelOfVariable[part.variable], part.effectId, choice, EmptyRelation, part.effect});
  return choice;
}

Relations::Disjunction Relations::unite(ArrayRef<Disjunction> singles, Disjunction rest) {
  if (singles.size() == 1 && rest == EmptyRelation)
    return singles.front();
  SmallVector<Alternative, 8> all;
  uint32_t lowest = UINT32_MAX;
  for (Disjunction single : singles) {
    lowest = std::min(lowest, alternatives[single].level);
    if (single != IdentityRelation)
      all.push_back(alternatives[single]);
  }
  for (; rest > IdentityRelation && alternatives[rest].level >= lowest; rest = alternatives[rest].otherAlternatives)
    all.push_back(alternatives[rest]);
  if (lowest == 0)
    rest = IdentityRelation;
  auto key = [](const Alternative &term) { return std::tuple(term.level, term.effectId, term.below); };
  sort(all, [&](const Alternative &a, const Alternative &b) { return key(a) < key(b); });
  meter.spend(30 * all.size());
  for (Alternative &term : all)
    if (key(term) != key(alternatives[rest])) {
      term.otherAlternatives = rest;
      rest = intern(term);
    }
  return rest;
}

RelationId Relations::relation(Disjunction choice, Disjunction unless, Mode mode) {
  if (choice == EmptyRelation || alternatives[unless].includesIdentity)
    return EmptyRelation;
  if (choice == IdentityRelation && unless == EmptyRelation)
    return IdentityRelation;
  auto [known, isNew] = relationIds.try_emplace({choice, unless, static_cast<uint8_t>(mode)}, relationKeys.size());
  if (isNew) {
    addRelation(std::max(alternatives[choice].level, alternatives[unless].level));
    relationKeys.push_back({choice, unless, mode});
  }
  meter.spend(isNew ? 120 : 30);
  return known->second;
}

/// Removes the alternatives that start at `level` from `choice`, and returns their moves. The `next` of each move is a
/// Disjunction, and not a RelationId.
std::vector<Move> Relations::extractMovesAtLevel(Disjunction &choice, uint32_t level) const {
  std::vector<Move> moves;
  for (; alternatives[choice].level == level; choice = alternatives[choice].otherAlternatives)
    for (auto [from, to] : *alternatives[choice].effect)
      moves.push_back({from, to, alternatives[choice].below});
  sort(moves);
  meter.spend(40 + 50 * moves.size());
  return moves;
}

/// Returns, for each value of `level`, what remains of the blocking condition `unless` for the levels below.
std::vector<Relations::Disjunction> Relations::blockingConditionsBelow(Disjunction unless, uint32_t level) {
  std::vector<Move> moves = extractMovesAtLevel(unless, level);
  std::vector<Disjunction> guards(valueCountOfLevel[level], unless);
  for (size_t i = 0; i < moves.size();) {
    uint32_t value = moves[i].from;
    SmallVector<Disjunction, 8> open;
    for (; i < moves.size() && moves[i].from == value; ++i)
      open.push_back(moves[i].next);
    guards[value] = open.front() == IdentityRelation ? IdentityRelation : unite(open, unless);
  }
  meter.spend(30 * guards.size());
  return guards;
}

void Relations::computeTopLevelMoves(RelationId id, LevelMoves &rows) {
  RelationKey head = relationKeys[id];
  uint32_t level = topLevel(id);
  Disjunction rest = head.steps;
  std::vector<Move> moves = extractMovesAtLevel(rest, level);
  std::vector<Disjunction> guards;
  if (alternatives[head.blockingCondition].level == level)
    guards = blockingConditionsBelow(head.blockingCondition, level);
  else
    rows.unchangedNext = relation(rest, head.blockingCondition, head.mode);
  auto add = [&](uint32_t from, uint32_t to, Disjunction next) {
    RelationId below = relation(next, guards.empty() ? head.blockingCondition : guards[from], head.mode);
    if (below != EmptyRelation)
      rows.moves.push_back(head.mode == Mode::Backward ? Move{to, from, below} : Move{from, to, below});
  };

  std::vector<bool> hasSkipped(guards.size());
  for (size_t i = 0; i < moves.size();) {
    uint32_t from = moves[i].from, to = moves[i].to;
    SmallVector<Disjunction, 8> nexts;
    for (; i < moves.size() && moves[i].from == from && moves[i].to == to; ++i)
      // Do not merge the moves whose lower relation is the identity with the other moves. They leave the lower nodes
      // unchanged, which a merged relation could only discover by traversing those nodes.
      if (moves[i].next == IdentityRelation && head.mode != Mode::ForwardUniquePaths)
        add(from, to, IdentityRelation);
      else
        nexts.push_back(moves[i].next);
    bool takesRest = head.mode == Mode::ForwardUniquePaths && from == to;
    if (takesRest && !guards.empty())
      hasSkipped[from] = true;
    add(from, to, unite(nexts, takesRest ? rest : EmptyRelation));
  }
  for (uint32_t value = 0; value < guards.size(); ++value)
    if (!hasSkipped[value])
      add(value, value, rest);

  sort(rows.moves);
  if (valueCountOfLevel[level] <= 64 + 8 * rows.moves.size()) {
    rows.firstMoveOfValue.resize(valueCountOfLevel[level] + 1);
    for (const Move &move : rows.moves)
      ++rows.firstMoveOfValue[move.from + 1];
    std::partial_sum(rows.firstMoveOfValue.begin(), rows.firstMoveOfValue.end(), rows.firstMoveOfValue.begin());
  }
  meter.spend(300 + 40 * rows.moves.size() + 2 * rows.firstMoveOfValue.size());
}

} // namespace tenon::diagram
