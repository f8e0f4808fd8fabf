//===- InitialChoice.h - Formulas and the choice of initial values --------===//
//
// A transition system has one initial state, so it needs a silent step to choose the values of variables without an
// initializer. That is no step of the system. A graph has it once, before all others. A formula with conditions sees
// the initial state there, and any other formula has to skip it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_INITIALCHOICE_H
#define TENON_LIB_CHECK_GOALS_INITIALCHOICE_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Whether some component of the network begins with such a step, and the formula may notice it.
bool noticesInitialChoice(const TemporalFormula &formula, const Network &network, const Lowering &lowering);

/// Returns `X formula`, which skips the initial choice.
TemporalFormula afterInitialChoice(const TemporalFormula &formula);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_INITIALCHOICE_H
