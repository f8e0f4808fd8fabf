//===- ViolationAutomaton.cpp - Which runs of compiled steps violate a formula -===//

#include "ViolationAutomaton.h"

using namespace llvm;

namespace tenon {

ViolationAutomaton::ViolationAutomaton(const FormulaOverSteps &over, LivenessSteps &steps, bool isWeak,
                                       const Budget &budget)
    : over(over), steps(steps), isWeak(isWeak), alphabet(over.model, *over.formula), pool(alphabet),
      negation(pool.normalize(*over.formula, /*negated=*/true)),
      tableau(pool, negation, budget, trackedConditions(BitVector(over.conditions.size(), true))) {
  DenseSet<LtlId> seen;
  addUntils(negation, seen);
}

/// Converts the truth values of the formula's state predicates to the tableau's vector of fluent bits. Each predicate has labels of its own, so it
/// gets a separate, non-negated bit.
BitVector ViolationAutomaton::trackedConditions(const BitVector &conditions) const {
  BitVector tracked(alphabet.trackedCount());
  for (size_t i = 0; i < over.conditions.size(); ++i)
    tracked[*alphabet.literalOf(over.conditions[i]).tracked] = conditions[i];
  return tracked;
}

Duties ViolationAutomaton::dutiesOf(const BitVector &movers) {
  Duties duties = 0;
  for (unsigned thread : movers.set_bits())
    duties |= Duties(1) << threads.try_emplace(thread, threads.size()).first->second % DutyCount;
  return duties;
}

std::optional<RunAutomaton::StepKind> ViolationAutomaton::kindOf(Action action) {
  const NamedStep &named = steps.compiled->namedSteps()[action];
  StepKind kind{alphabet.letterOf(over.labelOf(seenAs(steps.system, named)))};
  if (isWeak) {
    ThreadRoles::Role role = steps.roleOf(named);
    kind.served = dutiesOf(role.moves);
    // At an eager step, the reduction has omitted the steps of the other threads, so any of them may be enabled. Hence leave the acceptance conditions
    // of all other threads pending, even of threads that appear later.
    kind.due = named.isEager ? ~dutiesOfUntils : dutiesOf(role.due);
  }
  return hasTooManyDuties() ? std::nullopt : std::optional(kind);
}

std::optional<std::vector<RunAutomaton::Move>> ViolationAutomaton::movesOf(uint32_t from, uint32_t letter,
                                                                           uint32_t valuation) {
  BitVector values = tableau.valuesAfter(from, letter);
  values |= trackedConditions(steps.valuations[valuation]);
  std::optional<std::vector<Tableau::Edge>> edges = tableau.edges(from, letter, values);
  if (!edges || hasTooManyDuties())
    return std::nullopt;
  std::vector<Move> moves;
  for (Tableau::Edge edge : *edges) {
    Move &move = moves.emplace_back(Move{edge.target, 0});
    for (LtlId until : tableau.pendingSets()[edge.pending])
      move.open |= untils.lookup(until);
  }
  return moves;
}

/// Assigns an acceptance bit to each until subformula, from the highest bit down.
void ViolationAutomaton::addUntils(LtlId formula, DenseSet<LtlId> &seen) {
  if (pool[formula].isSafety || !seen.insert(formula).second)
    return;
  if (pool[formula].kind == LtlPool::Kind::Until) {
    Duties duty = Duties(1) << (DutyCount - 1 - untils.size() % DutyCount);
    untils[formula] = duty;
    dutiesOfUntils |= duty;
  }
  for (LtlId operand : pool[formula].operands)
    addUntils(operand, seen);
}

} // namespace tenon
