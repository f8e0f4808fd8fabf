//===- CellRelations.cpp - Relations computed on demand from commands -----===//

#include "CellRelations.h"

#include "Positions.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

CellRelations::CellRelations(CommandSystem &system, ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter)
    : terms(system.terms), truth(terms.boolean(true)), falsity(terms.boolean(false)), levelOf(levelOf),
      hasOverflowed(hasOverflowed), meter(meter), levels(levelOf.size() + 1), residues(2), unions(2) {
  for (auto [cell, level] : zip(system.cells, levelOf)) {
    levels[level].name = cell.name;
    levels[level].isWide = cell.isWide;
  }
}

uint32_t CellRelations::numberOf(uint32_t level, Term constant) {
  Level &at = levels[level];
  auto [known, isNew] = at.numbers.try_emplace(constant, at.constants.size());
  if (isNew) {
    at.constants.push_back(constant);
    at.isNoted.push_back(false);
  }
  meter.spend(isNew ? 200 : 20);
  return known->second;
}

void CellRelations::noteValue(uint32_t level, uint32_t value) {
  Level &at = levels[level];
  if (at.isNoted[value])
    return;
  at.isNoted[value] = true;
  ++notedCount;
  const Integer &number = at.notedConstants.emplace_back(at.constants[value])->constant().numerator;
  if (at.isWide && (at.notedConstants.size() > MaxWideValues || number < INT32_MIN || number > INT32_MAX)) {
    hasOverflowed = true;
    meter.stop(Budget::Limit::States);
  }
  for (auto [relation, from] : std::exchange(at.dependentMoves, {}))
    unions[relation].moves.erase(from);
}

//===----------------------------------------------------------------------===//
// Terms
//===----------------------------------------------------------------------===//

/// Visits in post-order the subterms for which `isDone` is false. The traversal is iterative, because terms can be very deep.
template <typename IsDone, typename Visit> static void visitUpward(Term root, IsDone isDone, Visit visit) {
  for (SmallVector<Term, 16> stack{root}; !stack.empty();) {
    Term term = stack.back();
    size_t size = stack.size();
    if (!isDone(term)) {
      copy_if(term->operands(), std::back_inserter(stack), std::not_fn(isDone));
      if (stack.size() != size)
        continue;
      visit(term);
    }
    stack.pop_back();
  }
}

CellRelations::TermFacts &CellRelations::factsOf(Term term) {
  if (term->id() >= facts.size()) {
    meter.spend(15 * (term->id() + 1 - facts.size()));
    facts.resize(term->id() + 1);
  }
  return facts[term->id()];
}

uint32_t CellRelations::topOf(Term term) {
  auto isDone = [&](Term part) { return factsOf(part).top != UINT32_MAX; };
  if (!isDone(term))
    visitUpward(term, isDone, [&](Term part) {
      uint32_t highest = part->op() == TermOp::Variable ? levelOf[part->variable()] : 0;
      for (Term operand : part->operands())
        highest = std::max(highest, factsOf(operand).top);
      factsOf(part).top = highest;
      meter.spend(60 + 10 * part->operands().size());
    });
  return factsOf(term).top;
}

/// If all operands of `sum` occur among `summands`, replaces them there by the single summand `constant`. This is needed because sums are flattened, so `a + b` is not a subterm of `a + b + c`.
static void replaceSummands(SmallVectorImpl<Term> &summands, Term sum, Term constant) {
  SmallVector<Term, 8> rest(summands.begin(), summands.end());
  for (Term summand : sum->operands()) {
    auto *found = find(rest, summand);
    if (found == rest.end())
      return;
    rest.erase(found);
  }
  rest.push_back(constant);
  summands = std::move(rest);
}

/// Substitutes `constant` for the subterm `part` in the guard and the required terms. Returns false if the guard
/// becomes false.
bool CellRelations::assume(Term part, Term constant, Term &guard, RequiredTerms &requiredTerms) {
  uint32_t level = topOf(part);
  factsOf(part) = {level, ++epoch, constant};
  auto isDone = [&](Term term) { return topOf(term) < level || factsOf(term).epoch == epoch; };
  auto resultOf = [&](Term term) { return factsOf(term).epoch == epoch ? factsOf(term).result : term; };
  auto replace = [&](Term &root) {
    visitUpward(root, isDone, [&](Term term) {
      SmallVector<Term, 8> operands(map_range(term->operands(), resultOf));
      if (term->op() == TermOp::Add && part->op() == TermOp::Add)
        replaceSummands(operands, part, constant);
      bool isSame = ArrayRef(operands) == term->operands();
      meter.spend(isSame ? 30 + 15 * operands.size() : 150 + 100 * operands.size());
      factsOf(term).result = isSame ? term : terms.make(term->op(), operands, term->sort());
      factsOf(term).epoch = epoch;
    });
    root = resultOf(root);
  };
  meter.spend(60 + 30 * requiredTerms.size());
  replace(guard);
  if (guard == falsity)
    return false;
  for (RequiredTerm &need : requiredTerms)
    replace(need.term);
  return true;
}

/// Returns the subterm whose value should be guessed first in order to evaluate `term`: a variable, a condition, or a sum with few values (countingSummandsOf()). For a test like `x == 3`, returns x, because most combinations of outcomes of such tests would be contradictory.
Term CellRelations::pivotOf(Term term) {
  while (term->op() != TermOp::Variable && (term->sort().kind != SortKind::Bool ||
                                            (term->op() == TermOp::Equal && any_of(term->operands(), isConstant)))) {
    if (Term count = countWithin(term, terms))
      return count;
    term = term->op() == TermOp::IfThenElse
               ? term->operand(0)
               : *max_element(term->operands(), [&](Term a, Term b) { return topOf(a) < topOf(b); });
  }
  return term;
}

//===----------------------------------------------------------------------===//
// Relations
//===----------------------------------------------------------------------===//

CellRelations::Residue CellRelations::intern(Term guard, RequiredTerms requiredTerms) {
  erase_if(requiredTerms, [&](const RequiredTerm &need) {
    return need.isWrite ? need.term == levels[need.level].name : need.level == 0 || isConstant(need.term);
  });
  meter.spend(150 + 40 * requiredTerms.size());
  if (guard == falsity || (guard == truth && requiredTerms.empty()))
    return guard == truth ? Same : Never;
  if (auto known = residueNumbers.find({guard, requiredTerms}); known != residueNumbers.end())
    return known->second;
  Parts &parts = residues.emplace_back(Parts{guard, ArrayRef(requiredTerms).copy(memory), topOf(guard)});
  for (const RequiredTerm &need : requiredTerms)
    parts.top = std::max({parts.top, need.level, topOf(need.term)});
  meter.spend(300);
  return residueNumbers[{guard, parts.requiredTerms}] = residues.size() - 1;
}

CellRelations::Residue CellRelations::residueOf(const Command &command, bool writes) {
  RequiredTerms requiredTerms;
  for (auto [element, index] : command.indexedReads)
    requiredTerms.push_back({topOf(element), false, index});
  if (writes) {
    for (auto [number, level] : positionsOf(command, levelOf, meter))
      requiredTerms.push_back({level, false, number});
    for (auto [cell, value] : command.writes)
      requiredTerms.push_back({levelOf[cell], true, value});
  }
  return intern(command.guard, std::move(requiredTerms));
}

RelationId CellRelations::unite(std::vector<Residue> members) {
  meter.spend(50 + 60 * members.size());
  RelationId relation = is_contained(members, Same) ? Same : Never;
  erase_if(members, [](Residue member) { return member <= Same; });
  sort(members, [&](Residue a, Residue b) { return std::pair(topOfResidue(a), a) < std::pair(topOfResidue(b), b); });
  members.erase(unique(members), members.end());
  for (ArrayRef<Residue> higher = members; !higher.empty();) {
    uint32_t level = topOfResidue(higher.front());
    ArrayRef<Residue> alike = higher.take_while([&](Residue member) { return topOfResidue(member) == level; });
    higher = higher.drop_front(alike.size());
    auto known = unionNumbers.find({relation, alike});
    meter.spend(known == unionNumbers.end() ? 500 : 100);
    if (known == unionNumbers.end()) {
      unions.push_back({alike.copy(memory), relation});
      known = unionNumbers.try_emplace({relation, unions.back().members}, addRelation(level)).first;
    }
    relation = known->second;
  }
  return relation;
}

RelationId CellRelations::inverseOf(RelationId forward) {
  if (forward <= Same)
    return forward;
  if (unions[forward].inverse == Never) {
    unions.push_back({.forward = forward});
    unions[forward].inverse = addRelation(top(forward));
  }
  return unions[forward].inverse;
}

void CellRelations::invert(RelationId forward, Rows &backward) {
  const Rows &steps = rows(forward);
  backward.skip = inverseOf(steps.skip);
  for (uint32_t value = 0; value < levels[top(forward)].isNoted.size(); ++value)
    if (levels[top(forward)].isNoted[value])
      for (const Move &move : steps.of(value))
        backward.moves.push_back({move.to, value, inverseOf(move.next)});
  sort(backward.moves);
  meter.spend(200 + 50 * backward.moves.size());
}

void CellRelations::expand(RelationId id, Rows &rows) {
  Union &whole = unions[id];
  if (whole.forward != Never)
    return invert(whole.forward, rows);

  rows.skip = whole.lower;
  rows.computeMoves = [this, id](uint32_t value) { return movesOf(id, value); };
  for (Residue member : whole.members) {
    Term guard = residues[member].guard, wanted = nullptr;
    for (Term test : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard))
      if (meter.spend(10);
          test->op() == TermOp::Equal && test->operand(0) == levels[top(id)].name && isConstant(test->operand(1)))
        wanted = test->operand(1);
    whole.byValue[wanted].push_back(member);
  }
  meter.spend(200 + 80 * whole.members.size());
}

/// Adds the moves of one partially evaluated command, in which the current level's value has been substituted. If an assignment or array index at this level depends on lower levels, adds moves for each guess of their values.
void CellRelations::addMoves(Term guard, RequiredTerms requiredTerms, PendingMoves &lesson) {
  uint32_t level = top(lesson.relation), to = lesson.value;
  auto *open =
      find_if(requiredTerms, [&](const RequiredTerm &need) { return need.level == level && !isConstant(need.term); });
  if (open == requiredTerms.end()) {
    for (const RequiredTerm &need : requiredTerms)
      to = need.level == level && need.isWrite ? numberOf(level, need.term) : to;
    erase_if(requiredTerms, [&](const RequiredTerm &need) { return need.level == level; });
    lesson.moves.push_back({lesson.value, to, intern(guard, std::move(requiredTerms))});
    return;
  }
  Term pivot = pivotOf(open->term), truths[] = {falsity, truth};
  ArrayRef<Term> guesses = truths;
  std::vector<Term> sums;
  if (pivot->op() == TermOp::Add) {
    sums = valuesOfCount(pivot, terms, meter);
    guesses = sums;
  } else if (pivot->sort().kind != SortKind::Bool) {
    guesses = levels[topOf(pivot)].notedConstants;
    levels[topOf(pivot)].dependentMoves.emplace_back(lesson.relation, lesson.value);
  }
  for (Term guess : guesses) {
    Term narrower = guard;
    RequiredTerms left = requiredTerms;
    if (!meter.spend(400) || !assume(pivot, guess, narrower, left))
      continue;
    narrower = terms.andOf({narrower, terms.equal(pivot, guess)});
    meter.spend(60 * narrower->operands().size());
    if (narrower != falsity)
      addMoves(narrower, std::move(left), lesson);
  }
}

ArrayRef<Move> CellRelations::movesOf(RelationId id, uint32_t value) {
  Union &whole = unions[id];
  if (auto known = whole.moves.find(value); meter.spend(30) && known != whole.moves.end())
    return known->second;
  const Level &level = levels[top(id)];
  PendingMoves lesson{id, value};
  for (Term wanted : {Term(), level.constants[value]})
    for (Residue member : whole.byValue.lookup(wanted)) {
      Term guard = residues[member].guard;
      RequiredTerms requiredTerms(residues[member].requiredTerms);
      if (!meter.isStopped() && assume(level.name, level.constants[value], guard, requiredTerms))
        addMoves(guard, std::move(requiredTerms), lesson);
    }
  if (meter.isStopped())
    return {};
  sort(lesson.moves);
  std::vector<Move> moves;
  for (ArrayRef<Move> left = lesson.moves; !left.empty();) {
    // Do not merge the moves whose lower relation is the identity with the other moves. They leave the lower nodes unchanged, which a merged relation could only discover by traversing those nodes.
    Move first = left.front();
    std::vector<Residue> nexts;
    for (; !left.empty() && left.front().to == first.to && (left.front().next == Same) == (first.next == Same);
         left = left.drop_front())
      nexts.push_back(left.front().next);
    moves.push_back({value, first.to, unite(std::move(nexts))});
  }
  meter.spend(500);
  return whole.moves[value] = ArrayRef(moves).copy(memory);
}

} // namespace tenon::diagram
