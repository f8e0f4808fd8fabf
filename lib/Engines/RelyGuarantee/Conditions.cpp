//===- Conditions.cpp - Clauses and goals as BDDs -------------------------===//

#include "Conditions.h"

using namespace llvm;

namespace tenon::rely {

Bdd statesOfAll(ArrayRef<Condition> conditions) {
  Bdd all = Bdd::of(true);
  for (const Condition &condition : conditions)
    all &= condition.states;
  return all;
}

/// Records the variables that a condition reads. The proof is declined if one of them has VariableRole::Fixed, or has VariableRole::Absent and `mayReadAbsent` is false.
static void noteReads(Condition &condition, Term term, bool mayReadAbsent, const SymbolicSystem &symbolic,
                      Context &context) {
  for (VariableId inRow : variablesOf(term)) {
    VariableId id = inRow % symbolic.programs.variables.size();
    if (!is_contained(condition.reads, id))
      condition.reads.push_back(id);
    VariableRole role = symbolic.lowered.roles[id];
    if (role == VariableRole::Fixed || (role == VariableRole::Absent && !mayReadAbsent))
      context.decline("'" + condition.name + "' reads '" + symbolic.programs.variables[id].name +
                      "', and no contract says how a step changes that");
  }
}

static Condition conditionOf(const LoweredClause &clause, const SymbolicSystem &symbolic, Context &context) {
  Condition condition{clause.written->name.text.str(), clause.contract, clause.written->name.range, clause.withBinders};
  noteReads(condition, clause.term, /*mayReadAbsent=*/false, symbolic, context);
  if (clause.written->isAboutSteps)
    condition.steps = symbolic.stepsOf(clause.term);
  else
    condition.states = symbolic.statesOf(clause.term);
  return condition;
}

static bool mayWriteAny(ArrayRef<VariableId> variables, const PremisePrograms &lowered) {
  for (const Program &program : lowered.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (any_of(transition.action.variablesWritten(), [&](VariableId id) { return is_contained(variables, id); }))
        return true;
  return !lowered.copies.empty();
}

/// Requires steps to preserve each clause without `old`: `c` becomes `old(c) ==> c`. If neither the thread nor its environment can falsify `c`, it is only tested after the step, because a BDD over both states may be quadratically larger.
static void demandPreservation(Conditions &clauses, const PremisePrograms &lowered) {
  std::vector<Bdd> lasting;
  for (const Condition &assumption : clauses.assumptions)
    if (!mayWriteAny(assumption.reads, lowered) ||
        any_of(clauses.guarantees, [&](const Condition &guarantee) { return guarantee.states == assumption.states; }))
      lasting.push_back(assumption.states);
  for (Condition &clause : concat<Condition>(clauses.assumptions, clauses.guarantees)) {
    Bdd after = clause.states.movedToRow(After);
    clause.isInvariant = clause.steps.isTrue() && is_contained(lasting, clause.states);
    clause.steps &= clause.isInvariant ? after : clause.states.implies(after);
  }
}

static Condition goalOf(const ProgramTransition &test, const SymbolicSystem &symbolic, Context &context) {
  Condition goal{symbolic.lowered.invariant->program.name, nullptr, test.range};
  Term broken = test.breach ? test.breach : test.action.guard;
  if (test.action.defined)
    broken = symbolic.programs.terms->implies(test.action.defined, broken);
  noteReads(goal, broken, /*mayReadAbsent=*/!test.breach, symbolic, context);
  if (test.breach)
    goal.steps = ~symbolic.stepsOf(broken);
  else
    goal.states = ~symbolic.statesOf(broken);
  return goal;
}

Conditions::Conditions(const SymbolicSystem &symbolic, Context &context, const CandidateConditions *tried) {
  const PremisePrograms &lowered = symbolic.lowered;
  if (context.hasStopped())
    return;
  if (tried) {
    assumptions = tried->assumptions;
    guarantees = tried->guarantees;
  } else {
    for (const LoweredClause &clause : lowered.clauses)
      (clause.written->isGuarantee ? guarantees : assumptions).push_back(conditionOf(clause, symbolic, context));
  }
  for (const Condition &condition : concat<Condition>(assumptions, guarantees))
    readOwnVariables |=
        any_of(condition.reads, [&](VariableId id) { return lowered.roles[id] != VariableRole::Shared; });
  demandPreservation(*this, lowered);
  for (auto [clauses, first, copy] : zip(lowered.actionClauses, lowered.firstVariables, lowered.copyOfLeaf))
    for (const ActionClause &clause : clauses) {
      Condition kept{clause.automaton.name, clause.contract};
      kept.steps = ~symbolic.wordsOf(first + clause.variable, After).front().equals(Word(clause.broken()));
      if (copy && clause.isAssumption)
        actionAssumptions.emplace_back(*copy, std::move(kept));
      else if (!copy && !clause.isAssumption)
        guarantees.push_back(std::move(kept));
    }
  if (lowered.invariant)
    for (const ProgramTransition &test : lowered.invariant->program.transitions)
      goals.push_back(goalOf(test, symbolic, context));
}

} // namespace tenon::rely
