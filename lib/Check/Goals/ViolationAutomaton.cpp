//===- ViolationAutomaton.cpp - Which runs of compiled steps violate a formula -===//

#include "ViolationAutomaton.h"

using namespace llvm;

namespace tenon {

ViolationAutomaton::ViolationAutomaton(const FormulaOverSteps &over, LivenessSteps &steps, bool usesWeakFairness,
                                       const Budget &budget)
    : abstractFormula(over), steps(steps), usesWeakFairness(usesWeakFairness), alphabet(over.model, *over.formula),
      pool(alphabet), negatedFormula(pool.normalize(*over.formula, /*negated=*/true)),
      tableau(pool, negatedFormula, budget, conditionsToTableauBits(BitVector(over.conditionFluents.size(), true))) {
  DenseSet<LtlId> seen;
  assignBitsToUntils(negatedFormula, seen);
}

/// Converts the truth values of the formula's state predicates to the tableau's vector of fluent bits. Each predicate
/// has labels of its own, so it gets a separate, non-negated bit.
BitVector ViolationAutomaton::conditionsToTableauBits(const BitVector &conditions) const {
  BitVector tracked(alphabet.trackedCount());
  for (size_t i = 0; i < abstractFormula.conditionFluents.size(); ++i)
    tracked[*alphabet.literalOf(abstractFormula.conditionFluents[i]).tracked] = conditions[i];
  return tracked;
}

AcceptanceMask ViolationAutomaton::acceptanceBitsOfThreads(const BitVector &movers) {
  AcceptanceMask duties = 0;
  for (unsigned thread : movers.set_bits())
    duties |= AcceptanceMask(1) << bitIndexOfThread.try_emplace(thread, bitIndexOfThread.size()).first->second %
                                       MaxAcceptanceConditions;
  return duties;
}

std::optional<RunAutomaton::StepKind> ViolationAutomaton::kindOf(Action action) {
  const NamedStep &named = steps.compiledSteps->namedSteps()[action];
  StepKind kind{alphabet.letterOf(abstractFormula.abstractLabelOf(visibleLabelOfStep(steps.system, named)))};
  if (usesWeakFairness) {
    ThreadRoles::Role role = steps.threadRolesOf(named);
    kind.fulfilledDuties = acceptanceBitsOfThreads(role.movingThreads);
    // At an eager step, the reduction has omitted the steps of the other threads, so any of them may be enabled. Hence
    // leave the acceptance conditions of all other threads pending, even of threads that appear later.
    kind.enabledDuties = named.isEager ? ~allUntilBits : acceptanceBitsOfThreads(role.enabledThreads);
  }
  return exceedsAcceptanceBits() ? std::nullopt : std::optional(kind);
}

std::optional<std::vector<RunAutomaton::Move>> ViolationAutomaton::movesOf(uint32_t from, uint32_t letter,
                                                                           uint32_t valuation) {
  BitVector values = tableau.valuesAfter(from, letter);
  values |= conditionsToTableauBits(steps.conditionValuations[valuation]);
  std::optional<std::vector<Tableau::Edge>> edges = tableau.edges(from, letter, values);
  if (!edges || exceedsAcceptanceBits())
    return std::nullopt;
  std::vector<Move> moves;
  for (Tableau::Edge edge : *edges) {
    Move &move = moves.emplace_back(Move{edge.target, 0});
    for (LtlId until : tableau.pendingSets()[edge.pendingSetId])
      move.pendingDuties |= acceptanceBitOfUntil.lookup(until);
  }
  return moves;
}

/// Assigns an acceptance bit to each until subformula, from the highest bit down.
void ViolationAutomaton::assignBitsToUntils(LtlId formula, DenseSet<LtlId> &seen) {
  if (pool[formula].isSafety || !seen.insert(formula).second)
    return;
  if (pool[formula].kind == LtlPool::Kind::Until) {
    AcceptanceMask duty = AcceptanceMask(1)
                          << (MaxAcceptanceConditions - 1 - acceptanceBitOfUntil.size() % MaxAcceptanceConditions);
    acceptanceBitOfUntil[formula] = duty;
    allUntilBits |= duty;
  }
  for (LtlId operand : pool[formula].operands)
    assignBitsToUntils(operand, seen);
}

} // namespace tenon
