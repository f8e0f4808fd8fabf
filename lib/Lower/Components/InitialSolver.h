//===- InitialSolver.h - The solutions of `initially` ---------------------===//
//
// A backtracking search assigns one element after another, and prunes a branch as soon as the condition folds to false.
// So the cost of `config[i] == config[0]` is proportional to its number of solutions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_INITIALSOLVER_H
#define TENON_LIB_LOWER_COMPONENTS_INITIALSOLVER_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// Returns all solutions of the condition, which is ProgramSystem::initially with its binders expanded as far as
/// possible. Returns null if there are too many values to try, or if the budget runs out.
std::shared_ptr<const InitialRows> enumerateInitialValuations(const ProgramSystem &system, Term condition,
                                                              const Budget &budget);

/// Samples `most` solutions in a reproducible order, or fewer if the budget runs out. The samples also assign the
/// uninitialized variables that the condition does not mention. Returns null if it finds no solution.
std::shared_ptr<const InitialRows> sampleInitialValuations(const ProgramSystem &system, Term condition, size_t most,
                                                           const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_INITIALSOLVER_H
