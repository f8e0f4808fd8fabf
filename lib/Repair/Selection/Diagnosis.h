//===- Diagnosis.h - Explaining a violation that has no repair ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
#define TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns sentences that say after which step of the counterexample the violation is unavoidable, what could have
/// happened instead, and which two steps race. `violation` must be the question's answer from this same lowering.
/// Spends at most about a second's work, and says less if that is not enough. Returns nothing without a run of the
/// system, as for `reaches`, `refines` and `simulates`.
std::vector<std::string> diagnose(const RepairQuestion &question, const Answer &violation, Lowering &lowering,
                                  const RepairSettings &settings);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
