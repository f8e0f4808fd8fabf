//===- FittedEquations.h - Fits polynomial equations to sampled states ----===//

#ifndef TENON_LIB_ENGINES_PROVERS_FITTEDEQUATIONS_H
#define TENON_LIB_ENGINES_PROVERS_FITTEDEQUATIONS_H

#include "SampledStates.h"

namespace tenon {

/// Returns polynomial equations over `factors` that seem to hold in all `states`, with small coefficients and low
/// degrees. No equation is a multiple of an earlier one. They are computed modulo a prime, so they are only guesses.
std::vector<Term> fitEquations(const StepGraph &graph, llvm::ArrayRef<Term> factors,
                               llvm::ArrayRef<SampledState> states);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_FITTEDEQUATIONS_H
