//===- ChoiceSuccessors.h - Backtracking over the decisions of loops ------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_CHOICESUCCESSORS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_CHOICESUCCESSORS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns a term for each choice of a step: the successor of a decision number (Program/DecisionNumbers.h), or null if
/// the choice must be enumerated by its range. For each successor, removes the number's mark and bounds from the guard,
/// since all numbers that it yields satisfy them.
llvm::SmallVector<Term, 1> takeChoiceSuccessors(SystemStep &step, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CHOICESUCCESSORS_H
