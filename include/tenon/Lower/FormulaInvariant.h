//===- tenon/Lower/FormulaInvariant.h - Formulas that are invariants ------===//

#ifndef TENON_LOWER_FORMULAINVARIANT_H
#define TENON_LOWER_FORMULAINVARIANT_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Whether a formula only says that a condition on variables always holds, as `[]([x > 0] -> [y > 0])` and `!<>[x < 0]`
/// do.
bool isInvariantFormula(const TemporalFormula &formula, const Model &model);

/// The conjuncts of a formula for which isInvariantFormula() holds. It is null if there are none.
TemporalFormulaRef invariantPartOf(const TemporalFormulaRef &formula, const Model &model);

/// Makes such a formula watch what lowerSystem() has made of `system`, which must have its variables. The monitor goes
/// to ERROR where the condition fails. With the role Target, the system itself no longer can.
void watchInvariantFormula(ProgramSystem &lowered, const SystemModel &system, const AssertionModel &assertion,
                           Monitor::Role role, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_FORMULAINVARIANT_H
