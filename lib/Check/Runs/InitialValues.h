//===- InitialValues.h - Initial values that meet `initially` -------------===//

#ifndef TENON_LIB_CHECK_RUNS_INITIALVALUES_H
#define TENON_LIB_CHECK_RUNS_INITIALVALUES_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Changes the values of variables other than `kept` so that the system's `initially` constraint holds. Changes nothing
/// if no solution is found.
void satisfyInitialConstraint(const ProgramSystem &system, llvm::MutableArrayRef<DataValue> values,
                              std::optional<VariableId> kept = std::nullopt);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_INITIALVALUES_H
