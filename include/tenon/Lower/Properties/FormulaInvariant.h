//===- tenon/Lower/Properties/FormulaInvariant.h - Formulas that are invariants -===//

#ifndef TENON_LOWER_PROPERTIES_FORMULAINVARIANT_H
#define TENON_LOWER_PROPERTIES_FORMULAINVARIANT_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns true if a formula only says that a condition on variables always holds, as `[]([x > 0] -> [y > 0])` and
/// `!<>[x < 0]` do.
bool isInvariantFormula(const TemporalFormula &formula, const Model &model);

/// Returns the conjuncts of a formula that satisfy isInvariantFormula(), or null if there are none.
TemporalFormulaRef invariantPartOf(const TemporalFormulaRef &formula, const Model &model);

/// Adds an invariant formula as the monitor of `lowered`, which is lowerSystem() of `system`. The system must have the
/// formula's variables. The monitor goes to ERROR where the condition is false. With the role Target, the system's own
/// failures are blocked.
void addInvariantMonitor(ProgramSystem &lowered, const SystemModel &system, const AssertionModel &assertion,
                         Monitor::Role role, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_FORMULAINVARIANT_H
