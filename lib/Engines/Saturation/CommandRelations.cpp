//===- CommandRelations.cpp - Relations computed on demand from commands --===//

#include "CommandRelations.h"

#include "Positions.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

CommandRelations::CommandRelations(CommandSystem &system, ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter)
    : terms(system.terms), trueTerm(terms.boolean(true)), falseTerm(terms.boolean(false)), levelOf(levelOf),
      hasOverflowed(hasOverflowed), meter(meter), levels(levelOf.size() + 1), residualCommands(2), unions(2) {
  for (auto [cell, level] : zip(system.cells, levelOf)) {
    levels[level].variableTerm = cell.variableTerm;
    levels[level].hasWideRange = cell.hasLargeDomain;
  }
}

uint32_t CommandRelations::internValue(uint32_t level, Term constant) {
  Level &at = levels[level];
  auto [known, isNew] = at.valueOfConstant.try_emplace(constant, at.constants.size());
  if (isNew) {
    at.constants.push_back(constant);
    at.isValueRegistered.push_back(false);
  }
  meter.spend(isNew ? 200 : 20);
  return known->second;
}

void CommandRelations::registerValue(uint32_t level, uint32_t value) {
  Level &at = levels[level];
  if (at.isValueRegistered[value])
    return;
  at.isValueRegistered[value] = true;
  ++registeredValueCount;
  const Integer &number = at.registeredConstants.emplace_back(at.constants[value])->constant().numerator;
  if (at.hasWideRange &&
      (at.registeredConstants.size() > MaxValuesOfWideVariable || number < INT32_MIN || number > INT32_MAX)) {
    hasOverflowed = true;
    meter.stop(Budget::Limit::States);
  }
  for (auto [relation, from] : std::exchange(at.dependentMoves, {}))
    unions[relation].moveCache.erase(from);
}

//===----------------------------------------------------------------------===//
// Terms
//===----------------------------------------------------------------------===//

/// Visits in post-order the subterms for which `isDone` is false. The traversal is iterative, because terms can be very
/// deep.
template <typename IsDone, typename Visit> static void visitPostOrder(Term root, IsDone isDone, Visit visit) {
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

CommandRelations::TermCacheEntry &CommandRelations::cacheEntryOf(Term term) {
  if (term->id() >= termCache.size()) {
    meter.spend(15 * (term->id() + 1 - termCache.size()));
    termCache.resize(term->id() + 1);
  }
  return termCache[term->id()];
}

uint32_t CommandRelations::topLevelOfTerm(Term term) {
  auto isDone = [&](Term part) { return cacheEntryOf(part).topLevel != UINT32_MAX; };
  if (!isDone(term))
    visitPostOrder(term, isDone, [&](Term part) {
      uint32_t highest = part->op() == TermOp::Variable ? levelOf[part->variable()] : 0;
      for (Term operand : part->operands())
        highest = std::max(highest, cacheEntryOf(operand).topLevel);
      cacheEntryOf(part).topLevel = highest;
      meter.spend(60 + 10 * part->operands().size());
    });
  return cacheEntryOf(term).topLevel;
}

/// If all operands of `sum` occur among `summands`, replaces them there by the single summand `constant`. This is
/// needed because sums are flattened, so `a + b` is not a subterm of `a + b + c`.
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
bool CommandRelations::substitute(Term part, Term constant, Term &guard, RequiredTerms &requiredTerms) {
  uint32_t level = topLevelOfTerm(part);
  cacheEntryOf(part) = {level, ++substitutionEpoch, constant};
  auto isDone = [&](Term term) {
    return topLevelOfTerm(term) < level || cacheEntryOf(term).epoch == substitutionEpoch;
  };
  auto resultOf = [&](Term term) {
    return cacheEntryOf(term).epoch == substitutionEpoch ? cacheEntryOf(term).substituted : term;
  };
  auto replace = [&](Term &root) {
    visitPostOrder(root, isDone, [&](Term term) {
      SmallVector<Term, 8> operands(map_range(term->operands(), resultOf));
      if (term->op() == TermOp::Add && part->op() == TermOp::Add)
        replaceSummands(operands, part, constant);
      bool isSame = ArrayRef(operands) == term->operands();
      meter.spend(isSame ? 30 + 15 * operands.size() : 150 + 100 * operands.size());
      cacheEntryOf(term).substituted = isSame ? term : terms.make(term->op(), operands, term->sort());
      cacheEntryOf(term).epoch = substitutionEpoch;
    });
    root = resultOf(root);
  };
  meter.spend(60 + 30 * requiredTerms.size());
  replace(guard);
  if (guard == falseTerm)
    return false;
  for (RequiredTerm &need : requiredTerms)
    replace(need.term);
  return true;
}

/// Returns the subterm whose value should be guessed first in order to evaluate `term`: a variable, a condition, or a
/// sum with few values (countingSummandsOf()). For a test like `x == 3`, returns x, because most combinations of
/// outcomes of such tests would be contradictory.
Term CommandRelations::subtermToGuess(Term term) {
  while (term->op() != TermOp::Variable && (term->sort().kind != SortKind::Bool ||
                                            (term->op() == TermOp::Equal && any_of(term->operands(), isConstant)))) {
    if (Term count = countingSummandsOf(term, terms))
      return count;
    term = term->op() == TermOp::IfThenElse
               ? term->operand(0)
               : *max_element(term->operands(), [&](Term a, Term b) { return topLevelOfTerm(a) < topLevelOfTerm(b); });
  }
  return term;
}

//===----------------------------------------------------------------------===//
// Relations
//===----------------------------------------------------------------------===//

CommandRelations::ResidualCommandId CommandRelations::intern(Term guard, RequiredTerms requiredTerms) {
  erase_if(requiredTerms, [&](const RequiredTerm &need) {
    return need.isAssignedValue ? need.term == levels[need.level].variableTerm
                                : need.level == 0 || isConstant(need.term);
  });
  meter.spend(150 + 40 * requiredTerms.size());
  if (guard == falseTerm || (guard == trueTerm && requiredTerms.empty()))
    return guard == trueTerm ? IdentityRelation : EmptyRelation;
  if (auto known = residualCommandIds.find({guard, requiredTerms}); known != residualCommandIds.end())
    return known->second;
  ResidualCommand &parts = residualCommands.emplace_back(
      ResidualCommand{guard, ArrayRef(requiredTerms).copy(memory), topLevelOfTerm(guard)});
  for (const RequiredTerm &need : requiredTerms)
    parts.topLevel = std::max({parts.topLevel, need.level, topLevelOfTerm(need.term)});
  meter.spend(300);
  return residualCommandIds[{guard, parts.requiredTerms}] = residualCommands.size() - 1;
}

CommandRelations::ResidualCommandId CommandRelations::residualCommandOf(const Command &command, bool writes) {
  RequiredTerms requiredTerms;
  for (auto [element, index] : command.indexedReads)
    requiredTerms.push_back({topLevelOfTerm(element), false, index});
  if (writes) {
    for (auto [number, level] : numbersToGuess(command, levelOf, meter))
      requiredTerms.push_back({level, false, number});
    for (auto [cell, value] : command.writes)
      requiredTerms.push_back({levelOf[cell], true, value});
  }
  return intern(command.guard, std::move(requiredTerms));
}

RelationId CommandRelations::unite(std::vector<ResidualCommandId> members) {
  meter.spend(50 + 60 * members.size());
  RelationId relation = is_contained(members, IdentityRelation) ? IdentityRelation : EmptyRelation;
  erase_if(members, [](ResidualCommandId member) { return member <= IdentityRelation; });
  sort(members, [&](ResidualCommandId a, ResidualCommandId b) {
    return std::pair(topLevelOfCommand(a), a) < std::pair(topLevelOfCommand(b), b);
  });
  members.erase(unique(members), members.end());
  for (ArrayRef<ResidualCommandId> higher = members; !higher.empty();) {
    uint32_t level = topLevelOfCommand(higher.front());
    ArrayRef<ResidualCommandId> alike =
        higher.take_while([&](ResidualCommandId member) { return topLevelOfCommand(member) == level; });
    higher = higher.drop_front(alike.size());
    auto known = unionIds.find({relation, alike});
    meter.spend(known == unionIds.end() ? 500 : 100);
    if (known == unionIds.end()) {
      unions.push_back({alike.copy(memory), relation});
      known = unionIds.try_emplace({relation, unions.back().members}, addRelation(level)).first;
    }
    relation = known->second;
  }
  return relation;
}

RelationId CommandRelations::inverseOf(RelationId forward) {
  if (forward <= IdentityRelation)
    return forward;
  if (unions[forward].inverse == EmptyRelation) {
    unions.push_back({.invertedRelation = forward});
    unions[forward].inverse = addRelation(topLevel(forward));
  }
  return unions[forward].inverse;
}

void CommandRelations::invert(RelationId forward, LevelMoves &backward) {
  const LevelMoves &steps = topLevelMoves(forward);
  backward.unchangedNext = inverseOf(steps.unchangedNext);
  for (uint32_t value = 0; value < levels[topLevel(forward)].isValueRegistered.size(); ++value)
    if (levels[topLevel(forward)].isValueRegistered[value])
      for (const Move &move : steps.movesFrom(value))
        backward.moves.push_back({move.to, value, inverseOf(move.next)});
  sort(backward.moves);
  meter.spend(200 + 50 * backward.moves.size());
}

void CommandRelations::computeTopLevelMoves(RelationId id, LevelMoves &rows) {
  CommandUnion &whole = unions[id];
  if (whole.invertedRelation != EmptyRelation)
    return invert(whole.invertedRelation, rows);

  rows.unchangedNext = whole.lowerRelation;
  rows.computeMoves = [this, id](uint32_t value) { return movesOf(id, value); };
  for (ResidualCommandId member : whole.members) {
    Term guard = residualCommands[member].guard, wanted = nullptr;
    for (Term test : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard))
      if (meter.spend(10); test->op() == TermOp::Equal && test->operand(0) == levels[topLevel(id)].variableTerm &&
                           isConstant(test->operand(1)))
        wanted = test->operand(1);
    whole.membersByTestedValue[wanted].push_back(member);
  }
  meter.spend(200 + 80 * whole.members.size());
}

/// Adds the moves of one partially evaluated command, in which the current level's value has been substituted. If an
/// assignment or array index at this level depends on lower levels, adds moves for each guess of their values.
void CommandRelations::addMoves(Term guard, RequiredTerms requiredTerms, PendingMoves &pending) {
  uint32_t level = topLevel(pending.relation), to = pending.value;
  auto *open =
      find_if(requiredTerms, [&](const RequiredTerm &need) { return need.level == level && !isConstant(need.term); });
  if (open == requiredTerms.end()) {
    for (const RequiredTerm &need : requiredTerms)
      to = need.level == level && need.isAssignedValue ? internValue(level, need.term) : to;
    erase_if(requiredTerms, [&](const RequiredTerm &need) { return need.level == level; });
    pending.moves.push_back({pending.value, to, intern(guard, std::move(requiredTerms))});
    return;
  }
  Term pivot = subtermToGuess(open->term), truths[] = {falseTerm, trueTerm};
  ArrayRef<Term> guesses = truths;
  std::vector<Term> sums;
  if (pivot->op() == TermOp::Add) {
    sums = possibleValuesOfCount(pivot, terms, meter);
    guesses = sums;
  } else if (pivot->sort().kind != SortKind::Bool) {
    guesses = levels[topLevelOfTerm(pivot)].registeredConstants;
    levels[topLevelOfTerm(pivot)].dependentMoves.emplace_back(pending.relation, pending.value);
  }
  for (Term guess : guesses) {
    Term narrower = guard;
    RequiredTerms left = requiredTerms;
    if (!meter.spend(400) || !substitute(pivot, guess, narrower, left))
      continue;
    narrower = terms.andOf({narrower, terms.equal(pivot, guess)});
    meter.spend(60 * narrower->operands().size());
    if (narrower != falseTerm)
      addMoves(narrower, std::move(left), pending);
  }
}

ArrayRef<Move> CommandRelations::movesOf(RelationId id, uint32_t value) {
  CommandUnion &whole = unions[id];
  if (auto known = whole.moveCache.find(value); meter.spend(30) && known != whole.moveCache.end())
    return known->second;
  const Level &level = levels[topLevel(id)];
  PendingMoves pending{id, value};
  for (Term wanted : {Term(), level.constants[value]})
    for (ResidualCommandId member : whole.membersByTestedValue.lookup(wanted)) {
      Term guard = residualCommands[member].guard;
      RequiredTerms requiredTerms(residualCommands[member].requiredTerms);
      if (!meter.isStopped() && substitute(level.variableTerm, level.constants[value], guard, requiredTerms))
        addMoves(guard, std::move(requiredTerms), pending);
    }
  if (meter.isStopped())
    return {};
  sort(pending.moves);
  std::vector<Move> moves;
  for (ArrayRef<Move> left = pending.moves; !left.empty();) {
    // Do not merge the moves whose lower relation is the identity with the other moves. They leave the lower nodes
    // unchanged, which a merged relation could only discover by traversing those nodes.
    Move first = left.front();
    std::vector<ResidualCommandId> nexts;
    for (; !left.empty() && left.front().to == first.to &&
           (left.front().next == IdentityRelation) == (first.next == IdentityRelation);
         left = left.drop_front())
      nexts.push_back(left.front().next);
    moves.push_back({value, first.to, unite(std::move(nexts))});
  }
  meter.spend(500);
  return whole.moveCache[value] = ArrayRef(moves).copy(memory);
}

} // namespace tenon::diagram
