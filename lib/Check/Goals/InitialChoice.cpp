//===- InitialChoice.cpp - Formulas and the choice of initial values ------===//

#include "InitialChoice.h"

#include "FormulaOverSteps.h"

#include "tenon/Lower/Finite/WholeSystem.h"

using namespace llvm;

namespace tenon {

bool dependsOnInitialChoice(const TemporalFormula &formula, const Network &network, const Lowering &lowering) {
  return any_of(network.components, hasInitialChoice) &&
         !ignoresUnnamedSteps(lowering.theModel(), formula, lowering.theBudget());
}

TemporalFormula afterInitialChoice(const TemporalFormula &formula) {
  return {TemporalFormula::Op::Next, {}, 0, std::make_shared<const TemporalFormula>(formula), nullptr};
}

} // namespace tenon
