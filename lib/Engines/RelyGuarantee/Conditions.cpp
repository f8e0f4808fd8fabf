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

/// Records the variables that a condition reads. Declines it if one is Fixed, or belongs to a replaced part and
/// `mayReadAbsent` is false.
static void noteReads(Condition &condition, Term term, bool mayReadAbsent, const SymbolicSystem &scene,
                      Context &context) {
  for (VariableId inRow : variablesOf(term)) {
    VariableId id = inRow % scene.programs.variables.size();
    if (!is_contained(condition.reads, id))
      condition.reads.push_back(id);
    VariableRole role = scene.cast.roles[id];
    if (role == VariableRole::Fixed || (role == VariableRole::Absent && !mayReadAbsent))
      context.decline("'" + condition.name + "' reads '" + scene.programs.variables[id].name +
                      "', and no contract says how a step changes that");
  }
}

static Condition conditionOf(const LoweredClause &clause, const SymbolicSystem &scene, Context &context) {
  Condition condition{clause.written->name.text.str(), clause.contract, clause.written->name.range, clause.withBinders};
  noteReads(condition, clause.term, /*mayReadAbsent=*/false, scene, context);
  if (clause.written->isAboutSteps)
    condition.steps = scene.stepsOf(clause.term);
  else
    condition.states = scene.statesOf(clause.term);
  return condition;
}

static bool mayWriteAny(ArrayRef<VariableId> variables, const PremisePrograms &cast) {
  for (const Program &program : cast.programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (any_of(transition.action.variablesWritten(), [&](VariableId id) { return is_contained(variables, id); }))
        return true;
  return !cast.copies.empty();
}

/// Requires steps to preserve each clause without `old`. A clause that neither side can falsify is tested only after
/// the step, because a BDD that also has the state before may be quadratically larger.
static void demandPreservation(Conditions &clauses, const PremisePrograms &cast) {
  std::vector<Bdd> lasting;
  for (const Condition &assumption : clauses.assumptions)
    if (!mayWriteAny(assumption.reads, cast) ||
        any_of(clauses.guarantees, [&](const Condition &guarantee) { return guarantee.states == assumption.states; }))
      lasting.push_back(assumption.states);
  for (Condition &clause : concat<Condition>(clauses.assumptions, clauses.guarantees)) {
    Bdd after = clause.states.in(After);
    clause.isInvariant = clause.steps.isTrue() && is_contained(lasting, clause.states);
    clause.steps &= clause.isInvariant ? after : clause.states.implies(after);
  }
}

static Condition goalOf(const ProgramTransition &test, const SymbolicSystem &scene, Context &context) {
  Condition goal{scene.cast.invariant->program.name, nullptr, test.range};
  Term broken = test.breach ? test.breach : test.action.guard;
  if (test.action.defined)
    broken = scene.programs.terms->implies(test.action.defined, broken);
  noteReads(goal, broken, /*mayReadAbsent=*/!test.breach, scene, context);
  if (test.breach)
    goal.steps = ~scene.stepsOf(broken);
  else
    goal.states = ~scene.statesOf(broken);
  return goal;
}

Conditions::Conditions(const SymbolicSystem &scene, Context &context, const CandidateConditions *tried) {
  const PremisePrograms &cast = scene.cast;
  if (context.hasStopped())
    return;
  if (tried) {
    assumptions = tried->assumptions;
    guarantees = tried->guarantees;
  } else {
    for (const LoweredClause &clause : cast.clauses)
      (clause.written->isGuarantee ? guarantees : assumptions).push_back(conditionOf(clause, scene, context));
  }
  for (const Condition &condition : concat<Condition>(assumptions, guarantees))
    readOwnVariables |= any_of(condition.reads, [&](VariableId id) { return cast.roles[id] != VariableRole::Shared; });
  demandPreservation(*this, cast);
  for (auto [clauses, first, copy] : zip(cast.actionClauses, cast.firstVariables, cast.copyOfLeaf))
    for (const ActionClause &clause : clauses) {
      Condition kept{clause.automaton.name, clause.contract};
      kept.steps = ~scene.wordsOf(first + clause.variable, After).front().equals(Word(clause.broken()));
      if (copy && clause.isAssumed)
        awaited.emplace_back(*copy, std::move(kept));
      else if (!copy && !clause.isAssumed)
        guarantees.push_back(std::move(kept));
    }
  if (cast.invariant)
    for (const ProgramTransition &test : cast.invariant->program.transitions)
      goals.push_back(goalOf(test, scene, context));
}

} // namespace tenon::rely
