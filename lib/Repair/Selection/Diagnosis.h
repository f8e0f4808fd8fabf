//===- Diagnosis.h - Explaining a violation that has no repair ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
#define TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Explains a counterexample in sentences: after which step the violation is unavoidable, what could have happened
/// instead, which two steps race, and which processes wait or starve. `violation` must be the answer to `question` from
/// `lowering`. Spends about a second at most, and says less if that is not enough. Returns nothing if the
/// counterexample is not a run of the system, as for `reaches`, `refines` and `simulates`.
std::vector<std::string> diagnose(const RepairQuestion &question, const Answer &violation, Lowering &lowering,
                                  const RepairSettings &settings);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
