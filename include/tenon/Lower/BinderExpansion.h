//===- tenon/Lower/BinderExpansion.h - Expanding binders during lowering --===//

#ifndef TENON_LOWER_BINDEREXPANSION_H
#define TENON_LOWER_BINDEREXPANSION_H

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Converts the result of expandBinders() to a lowering result, whose failure reason names the source line.
inline Lowered<void> toLoweringResult(const std::optional<ExpansionFailure> &failure, Lowering &lowering) {
  if (!failure)
    return {};
  return std::unexpected(LoweringFailure{
      failure->limit, failure->describe(&lowering.theDiagnostics().sourceManager(), lowering.theBudget())});
}

/// Runs expandBinders() under the budget of the lowering.
inline Lowered<void> expandBindersWithinBudget(ProgramSystem &system, Lowering &lowering,
                                               const ExpansionOptions &options = {}) {
  return toLoweringResult(expandBinders(system, lowering.theBudget(), options), lowering);
}

/// Runs expandBinders() on a single program that has its own variables.
inline Lowered<void> expandBindersWithinBudget(Program &program, TermContext &terms, Lowering &lowering) {
  return toLoweringResult(expandBinders(program, program.variables, terms, lowering.theBudget()), lowering);
}

} // namespace tenon

#endif // TENON_LOWER_BINDEREXPANSION_H
