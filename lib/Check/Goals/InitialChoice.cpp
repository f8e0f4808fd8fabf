//===- InitialChoice.cpp - Formulas and the choice of initial values ------===//

#include "InitialChoice.h"

#include "FormulaOverSteps.h"

using namespace llvm;

namespace tenon {

bool noticesInitialChoice(const TemporalFormula &formula, const Network &network, const Lowering &lowering) {
  auto chooses = [](const Component &part) { return part.origin && part.origin->meaningOf(Lts::initial()).isChoosing; };
  return any_of(network.components, chooses) && !ignoresOtherSteps(lowering.theModel(), formula, lowering.theBudget());
}

TemporalFormula afterInitialChoice(const TemporalFormula &formula) {
  return {TemporalFormula::Op::Next, {}, 0, std::make_shared<const TemporalFormula>(formula), nullptr};
}

} // namespace tenon
