//===- Relations.cpp - Events, merged level by level ----------------------===//

#include "Relations.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

using namespace llvm;

namespace tenon::diagram {

Relations::Relations(std::vector<uint32_t> levels, std::vector<uint32_t> sizes, Meter &meter)
    : levels(std::move(levels)), sizes(std::move(sizes)), meter(meter), terms(2), heads(2) {
  terms[Same].hasSame = true;
}

Relations::Choice Relations::intern(Term term) {
  auto [known, isNew] = termNumbers.try_emplace({term.level, term.number, term.next, term.other}, terms.size());
  term.hasSame = terms[term.other].hasSame;
  if (isNew)
    terms.push_back(term);
  meter.spend(isNew ? 150 : 50);
  return known->second;
}

Relations::Choice Relations::choiceOf(const Conjunction &conjunction) {
  Conjunction parts = conjunction;
  sort(parts,
       [&](const VariableEffect &a, const VariableEffect &b) { return levels[a.variable] < levels[b.variable]; });
  Choice choice = Same;
  for (const VariableEffect &part : parts)
    choice = intern({levels[part.variable], part.number, choice, Never, part.effect});
  return choice;
}

Relations::Choice Relations::unite(ArrayRef<Choice> singles, Choice rest) {
  if (singles.size() == 1 && rest == Never)
    return singles.front();
  SmallVector<Term, 8> all;
  uint32_t lowest = UINT32_MAX;
  for (Choice single : singles) {
    lowest = std::min(lowest, terms[single].level);
    if (single != Same)
      all.push_back(terms[single]);
  }
  for (; rest > Same && terms[rest].level >= lowest; rest = terms[rest].other)
    all.push_back(terms[rest]);
  if (lowest == 0)
    rest = Same;
  auto key = [](const Term &term) { return std::tuple(term.level, term.number, term.next); };
  sort(all, [&](const Term &a, const Term &b) { return key(a) < key(b); });
  meter.spend(30 * all.size());
  for (Term &term : all)
    if (key(term) != key(terms[rest])) {
      term.other = rest;
      rest = intern(term);
    }
  return rest;
}

RelationId Relations::relation(Choice choice, Choice unless, Mode mode) {
  if (choice == Never || terms[unless].hasSame)
    return Never;
  if (choice == Same && unless == Never)
    return Same;
  auto [known, isNew] = headNumbers.try_emplace({choice, unless, static_cast<uint8_t>(mode)}, heads.size());
  if (isNew) {
    addRelation(std::max(terms[choice].level, terms[unless].level));
    heads.push_back({choice, unless, mode});
  }
  meter.spend(isNew ? 120 : 30);
  return known->second;
}

/// Removes the alternatives that start at `level` from `choice`, and returns their moves. The `next` of each move is a Disjunction, and not a RelationId.
std::vector<Move> Relations::split(Choice &choice, uint32_t level) const {
  std::vector<Move> moves;
  for (; terms[choice].level == level; choice = terms[choice].other)
    for (auto [from, to] : *terms[choice].effect)
      moves.push_back({from, to, terms[choice].next});
  sort(moves);
  meter.spend(40 + 50 * moves.size());
  return moves;
}

/// Returns, for each value of `level`, what remains of the blocking condition `unless` for the levels below.
std::vector<Relations::Choice> Relations::guardsBelow(Choice unless, uint32_t level) {
  std::vector<Move> moves = split(unless, level);
  std::vector<Choice> guards(sizes[level], unless);
  for (size_t i = 0; i < moves.size();) {
    uint32_t value = moves[i].from;
    SmallVector<Choice, 8> open;
    for (; i < moves.size() && moves[i].from == value; ++i)
      open.push_back(moves[i].next);
    guards[value] = open.front() == Same ? Same : unite(open, unless);
  }
  meter.spend(30 * guards.size());
  return guards;
}

void Relations::expand(RelationId id, Rows &rows) {
  Head head = heads[id];
  uint32_t level = top(id);
  Choice rest = head.choice;
  std::vector<Move> moves = split(rest, level);
  std::vector<Choice> guards;
  if (terms[head.unless].level == level)
    guards = guardsBelow(head.unless, level);
  else
    rows.skip = relation(rest, head.unless, head.mode);
  auto add = [&](uint32_t from, uint32_t to, Choice next) {
    RelationId below = relation(next, guards.empty() ? head.unless : guards[from], head.mode);
    if (below != Never)
      rows.moves.push_back(head.mode == Mode::Backward ? Move{to, from, below} : Move{from, to, below});
  };

  std::vector<bool> hasSkipped(guards.size());
  for (size_t i = 0; i < moves.size();) {
    uint32_t from = moves[i].from, to = moves[i].to;
    SmallVector<Choice, 8> nexts;
    for (; i < moves.size() && moves[i].from == from && moves[i].to == to; ++i)
      // Do not merge the moves whose lower relation is the identity with the other moves. They leave the lower nodes unchanged, which a merged relation could only discover by traversing those nodes.
      if (moves[i].next == Same && head.mode != Mode::Distinct)
        add(from, to, Same);
      else
        nexts.push_back(moves[i].next);
    bool takesRest = head.mode == Mode::Distinct && from == to;
    if (takesRest && !guards.empty())
      hasSkipped[from] = true;
    add(from, to, unite(nexts, takesRest ? rest : Never));
  }
  for (uint32_t value = 0; value < guards.size(); ++value)
    if (!hasSkipped[value])
      add(value, value, rest);

  sort(rows.moves);
  if (sizes[level] <= 64 + 8 * rows.moves.size()) {
    rows.starts.resize(sizes[level] + 1);
    for (const Move &move : rows.moves)
      ++rows.starts[move.from + 1];
    std::partial_sum(rows.starts.begin(), rows.starts.end(), rows.starts.begin());
  }
  meter.spend(300 + 40 * rows.moves.size() + 2 * rows.starts.size());
}

} // namespace tenon::diagram
