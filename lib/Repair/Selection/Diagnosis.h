//===- Diagnosis.h - What there is to say without a repair ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
#define TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Says in sentences after which step of its counterexample a violation cannot be avoided, what could have happened
/// instead, and which two steps race. `violation` is the answer to the question, from this very lowering. It takes
/// about a second's work at most, and says less if that is not enough. There is nothing to say without a run of the
/// system, as for `reaches`, `refines` and `simulates`.
std::vector<std::string> diagnose(const RepairQuestion &question, const Answer &violation, Lowering &lowering,
                                  const RepairSettings &settings);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_DIAGNOSIS_H
