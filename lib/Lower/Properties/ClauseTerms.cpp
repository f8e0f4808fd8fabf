//===- ClauseTerms.cpp - Conditions of contracts as terms -----------------===//

#include "tenon/Lower/Properties/ClauseTerms.h"

#include "../Components/DataTerms.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/Components/VariableTypes.h"

using namespace llvm;

namespace tenon {

Lowered<Term> lowerContractCondition(const ir::Expr &condition, const SystemModel &system,
                                     const ProgramSystem &programs, Lowering &lowering) {
  if (!checkLoopsAreBounded(condition, lowering.theDiagnostics()))
    return reportedErrors();
  TermContext &terms = *programs.terms;
  std::vector<ProgramVariable> rows = doubledVariables(doubledVariables(programs.variables));
  DefinedTerm lowered = ExprToTermTranslator(terms, rows, systemVariableIdMapper(system)).lower(condition);
  return terms.andOf({lowered.defined, lowered.value});
}

Lowered<Term> expandContractCondition(Term clause, ArrayRef<ProgramVariable> variables, TermContext &terms,
                                      const Budget &budget) {
  std::vector<ProgramVariable> rows = doubledVariables(doubledVariables(variables));
  if (std::optional<ExpansionFailure> failure = expandBinders(clause, rows, terms, budget, {.expandsArithmetic = true}))
    return std::unexpected(LoweringFailure{failure->limit, failure->describe(nullptr, budget)});
  return clause;
}

} // namespace tenon
