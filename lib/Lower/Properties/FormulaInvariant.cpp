//===- FormulaInvariant.cpp - Formulas that are invariants ----------------===//

#include "tenon/Lower/Properties/FormulaInvariant.h"

#include "../Components/DataTerms.h"

#include "tenon/Lower/Properties/Targets.h"

using namespace llvm;

namespace tenon {

using FormulaOp = TemporalFormula::Op;

static bool isStateFormula(const TemporalFormula &formula, const Model &model) {
  using enum TemporalFormula::Op;
  if (formula.op == Fluent)
    return model.fluents[formula.fluent].condition != nullptr;
  return is_contained({True, False, Not, And, Or, Implies, Iff}, formula.op) &&
         (!formula.lhs || isStateFormula(*formula.lhs, model)) && (!formula.rhs || isStateFormula(*formula.rhs, model));
}

static bool isAlwaysOfStateFormula(const TemporalFormula &formula, bool isNegated, const Model &model) {
  using enum TemporalFormula::Op;
  if (formula.op == Not)
    return isAlwaysOfStateFormula(*formula.lhs, !isNegated, model);
  if (formula.op == (isNegated ? Or : And))
    return isAlwaysOfStateFormula(*formula.lhs, isNegated, model) &&
           isAlwaysOfStateFormula(*formula.rhs, isNegated, model);
  return formula.op == (isNegated ? Eventually : Always) &&
         (isStateFormula(*formula.lhs, model) || isAlwaysOfStateFormula(*formula.lhs, isNegated, model));
}

bool isInvariantFormula(const TemporalFormula &formula, const Model &model) {
  return isAlwaysOfStateFormula(formula, /*isNegated=*/false, model);
}

TemporalFormulaRef invariantPartOf(const TemporalFormulaRef &formula, const Model &model) {
  if (isInvariantFormula(*formula, model))
    return formula;
  if (formula->op != FormulaOp::And)
    return nullptr;
  TemporalFormulaRef left = invariantPartOf(formula->lhs, model), right = invariantPartOf(formula->rhs, model);
  if (!left || !right)
    return left ? left : right;
  return std::make_shared<const TemporalFormula>(TemporalFormula{FormulaOp::And, {}, 0, left, right});
}

/// Returns the state condition of an invariant formula, by dropping its temporal operators.
static Term stateConditionOf(const TemporalFormula &formula, function_ref<Term(uint32_t)> ofFluent,
                             TermContext &terms) {
  Term left = formula.lhs ? stateConditionOf(*formula.lhs, ofFluent, terms) : nullptr;
  Term right = formula.rhs ? stateConditionOf(*formula.rhs, ofFluent, terms) : nullptr;
  switch (formula.op) {
  case FormulaOp::Fluent:
    return ofFluent(formula.fluent);
  case FormulaOp::Not:
    return terms.notOf(left);
  case FormulaOp::And:
    return terms.andOf({left, right});
  case FormulaOp::Or:
    return terms.orOf({left, right});
  case FormulaOp::Implies:
    return terms.implies(left, right);
  case FormulaOp::Iff:
    return terms.equal(left, right);
  default:
    return left ? left : terms.boolean(formula.op == FormulaOp::True);
  }
}

void addInvariantMonitor(ProgramSystem &lowered, const SystemModel &system, const AssertionModel &assertion,
                         Monitor::Role role, Lowering &lowering) {
  TermContext &terms = *lowered.terms;
  // A fluent is false where its condition is undefined.
  auto ofFluent = [&](uint32_t number) {
    ir::ExprRef bound =
        bindCondition(*lowering.theModel().fluents[number].condition, system, lowering.theDiagnostics());
    DefinedTerm term = ExprToTermTranslator(terms, lowered.variables, systemVariableIdMapper(system)).lower(*bound);
    return terms.andOf({term.defined, term.value});
  };
  Monitor &monitor = lowered.monitor.emplace();
  monitor.isObserver = true;
  monitor.role = role;
  monitor.program.name = assertion.name.text;
  monitor.program.locations.emplace_back().name = "Start";
  Term fails = terms.notOf(stateConditionOf(*assertion.formula, ofFluent, terms));
  monitor.program.transitions.push_back(
      {0, ProgramAction::constraint(fails), ErrorLocation, assertion.name.range, monitor.program.name});
  adaptComponentsToMonitor(lowered);
}

} // namespace tenon
