//===- InitialSolver.h - The solutions of `initially` ---------------------===//
//
// The solver tries the values of one element after the other, and gives a branch up as soon as the condition folds to
// false. So `config[i] == config[0]` costs no more than it has solutions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_INITIALSOLVER_H
#define TENON_LIB_LOWER_INITIALSOLVER_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// The condition is ProgramSystem::initially, with its binders written out as far as possible. The result is null if
/// there are too many values to try, or if the budget ends.
std::shared_ptr<const InitialRows> allInitialRows(const ProgramSystem &system, Term condition, const Budget &budget);

/// Draws so many solutions, or fewer if the budget ends, always in the same order. They also have the variables without
/// an initializer that the condition does not mention. The result is null if it has found none.
std::shared_ptr<const InitialRows> randomInitialRows(const ProgramSystem &system, Term condition, size_t most,
                                                     const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_LOWER_INITIALSOLVER_H
