//===- Conditions.cpp - Clauses and goals as BDDs -------------------------===//

#include "Conditions.h"

using namespace llvm;

namespace tenon::rely {

Bdd statesSatisfyingAll(ArrayRef<Condition> conditions) {
  Bdd all = Bdd::constant(true);
  for (const Condition &condition : conditions)
    all &= condition.allowedStates;
  return all;
}

/// Records the variables that a condition reads. The proof is declined if one of them has VariableRole::Fixed, or has
/// VariableRole::Absent and `mayReadAbsent` is false.
static void collectReadVariables(Condition &condition, Term term, bool mayReadAbsent, const SymbolicSystem &symbolic,
                                 Context &context) {
  for (VariableId inRow : variablesOf(term)) {
    VariableId id = inRow % symbolic.programs.variables.size();
    if (!is_contained(condition.readVariables, id))
      condition.readVariables.push_back(id);
    VariableRole role = symbolic.loweredSubject.variableRoles[id];
    if (role == VariableRole::Fixed || (role == VariableRole::Absent && !mayReadAbsent))
      context.decline("'" + condition.name + "' reads '" + symbolic.programs.variables[id].name +
                      "', and no contract says how a step changes that");
  }
}

static Condition conditionOf(const LoweredClause &clause, const SymbolicSystem &symbolic, Context &context) {
  Condition condition{clause.sourceCondition->name.text.str(), clause.contract, clause.sourceCondition->name.range,
                      clause.unexpandedTerm};
  collectReadVariables(condition, clause.term, /*mayReadAbsent=*/false, symbolic, context);
  if (clause.sourceCondition->isAboutSteps)
    condition.allowedSteps = symbolic.stepsSatisfying(clause.term);
  else
    condition.allowedStates = symbolic.statesSatisfying(clause.term);
  return condition;
}

static bool mayWriteAny(ArrayRef<VariableId> variables, const PremisePrograms &lowered) {
  for (const Program &program : lowered.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (any_of(transition.action.variablesWritten(), [&](VariableId id) { return is_contained(variables, id); }))
        return true;
  return !lowered.copies.empty();
}

/// Requires steps to preserve each clause without `old`: `c` becomes `old(c) ==> c`. If neither the thread nor its
/// environment can falsify `c`, it is only tested after the step, because a BDD over both states may be quadratically
/// larger.
static void requireStepsPreserveClauses(PremiseConditions &clauses, const PremisePrograms &lowered) {
  std::vector<Bdd> lasting;
  for (const Condition &assumption : clauses.assumptions)
    if (!mayWriteAny(assumption.readVariables, lowered) || any_of(clauses.guarantees, [&](const Condition &guarantee) {
          return guarantee.allowedStates == assumption.allowedStates;
        }))
      lasting.push_back(assumption.allowedStates);
  for (Condition &clause : concat<Condition>(clauses.assumptions, clauses.guarantees)) {
    Bdd after = clause.allowedStates.movedToFrame(After);
    clause.isInvariant = clause.allowedSteps.isTrue() && is_contained(lasting, clause.allowedStates);
    clause.allowedSteps &= clause.isInvariant ? after : clause.allowedStates.implies(after);
  }
}

static Condition goalConditionOf(const ProgramTransition &test, const SymbolicSystem &symbolic, Context &context) {
  Condition goal{symbolic.loweredSubject.invariantMonitor->program.name, nullptr, test.range};
  Term broken = test.stepViolation ? test.stepViolation : test.action.guard;
  if (test.action.defined)
    broken = symbolic.programs.terms->implies(test.action.defined, broken);
  collectReadVariables(goal, broken, /*mayReadAbsent=*/!test.stepViolation, symbolic, context);
  if (test.stepViolation)
    goal.allowedSteps = ~symbolic.stepsSatisfying(broken);
  else
    goal.allowedStates = ~symbolic.statesSatisfying(broken);
  return goal;
}

PremiseConditions::PremiseConditions(const SymbolicSystem &symbolic, Context &context,
                                     const CandidateConditions *tried) {
  const PremisePrograms &lowered = symbolic.loweredSubject;
  if (context.hasStopped())
    return;
  if (tried) {
    assumptions = tried->assumptions;
    guarantees = tried->guarantees;
  } else {
    for (const LoweredClause &clause : lowered.clauses)
      (clause.sourceCondition->isGuarantee ? guarantees : assumptions)
          .push_back(conditionOf(clause, symbolic, context));
  }
  for (const Condition &condition : concat<Condition>(assumptions, guarantees))
    clausesReadLocalVariables |= any_of(
        condition.readVariables, [&](VariableId id) { return lowered.variableRoles[id] != VariableRole::Shared; });
  requireStepsPreserveClauses(*this, lowered);
  for (auto [clauses, first, copy] : zip(lowered.actionClauses, lowered.firstVariableOfLeaf, lowered.copyOfLeaf))
    for (const ActionClause &clause : clauses) {
      Condition kept{clause.automaton.name, clause.contract};
      kept.allowedSteps = ~symbolic.symbolicValueOfVariable(first + clause.stateVariable, After)
                               .front()
                               .equals(Word(clause.violatedState()));
      if (copy && clause.isAssumption)
        actionAssumptions.emplace_back(*copy, std::move(kept));
      else if (!copy && !clause.isAssumption)
        guarantees.push_back(std::move(kept));
    }
  if (lowered.invariantMonitor)
    for (const ProgramTransition &test : lowered.invariantMonitor->program.transitions)
      goals.push_back(goalConditionOf(test, symbolic, context));
}

} // namespace tenon::rely
