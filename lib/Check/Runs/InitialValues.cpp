//===- InitialValues.cpp - Initial values that meet `initially` -----------===//

#include "InitialValues.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Solver/Smt.h"

using namespace llvm;

namespace tenon {

/// Sets `values` to the precomputed initial valuation (ProgramSystem::initialRows) that changes the fewest variables
/// and preserves `kept`. Ties go to the first.
static void setNearestInitialValues(const ProgramSystem &system, MutableArrayRef<DataValue> values,
                                    std::optional<VariableId> kept) {
  std::vector<DataValue> tried = values;
  std::optional<std::pair<ptrdiff_t, size_t>> best;
  for (size_t row = 0; row < system.initialRows->rows.size(); ++row) {
    setInitialRow(system, row, tried);
    auto isChanged = [&](VariableId id) { return tried[id] != values[id]; };
    ptrdiff_t changes = count_if(system.initialRows->variables, isChanged);
    if ((!kept || !isChanged(*kept)) && (!best || changes < best->first))
      best = {changes, row};
  }
  if (best)
    setInitialRow(system, best->second, values);
}

void satisfyInitialConstraint(const ProgramSystem &system, MutableArrayRef<DataValue> values,
                              std::optional<VariableId> kept) {
  if (meetsInitially(system, values))
    return;
  if (system.initialRows)
    return setNearestInitialValues(system, values, kept);
  TermContext &terms = *system.terms;
  Budget budget; // The solver limits its own effort.
  Term condition = terms.substitute(
      system.initially, [&](VariableId id) { return id == kept ? constantOf(terms, values[id]) : nullptr; });
  if (expandBinders(condition, system.variables, terms, budget, {.expandsArithmetic = true}))
    return;
  SmtContext context(terms);
  SmtSolver solver(context);
  solver.add(condition);
  for (Term variable : variableTermsOf(condition))
    solver.add(withinRange(terms, system.variables[variable->variable()], variable));
  if (solver.check(budget) != SmtAnswer::Satisfiable)
    return;
  for (Term variable : variableTermsOf(condition))
    if (std::optional<DataValue> value = solver.value(variable))
      values[variable->variable()] = std::move(*value);
}

} // namespace tenon
