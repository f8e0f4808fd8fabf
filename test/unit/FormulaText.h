//===- FormulaText.h - Temporal formulas as text --------------------------===//

#ifndef TENON_TEST_UNIT_FORMULATEXT_H
#define TENON_TEST_UNIT_FORMULATEXT_H

#include "tenon/Core/Ltl/Ltl.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// A formula in FSP's syntax; labels and fluents by their names (`phil.0.eat`, `EATING.0`).
std::string formulaText(const Model &model, const TemporalFormula &formula);

/// A formula of the pool in terms of the model.
TemporalFormulaRef toTemporalFormula(const LtlPool &pool, LtlId id);

} // namespace tenon

#endif // TENON_TEST_UNIT_FORMULATEXT_H
