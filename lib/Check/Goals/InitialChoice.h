//===- InitialChoice.h - Formulas and the choice of initial values --------===//
//
// A transition system has one initial state, so it needs a silent step to choose the values of variables without an
// initializer. That step does not exist in the source. A state graph takes it once, before all other steps. A formula
// with state predicates sees the initial state at that step, and any other formula has to skip the step.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_INITIALCHOICE_H
#define TENON_LIB_CHECK_GOALS_INITIALCHOICE_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Whether some component begins with a step that chooses initial values, and that step may affect the formula.
bool dependsOnInitialChoice(const TemporalFormula &formula, const Network &network, const Lowering &lowering);

/// Returns `X formula`, which skips the initial choice.
TemporalFormula afterInitialChoice(const TemporalFormula &formula);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_INITIALCHOICE_H
