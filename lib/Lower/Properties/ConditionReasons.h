//===- ConditionReasons.h - Why an invariant is false in a state ----------===//

#ifndef TENON_LIB_LOWER_PROPERTIES_CONDITIONREASONS_H
#define TENON_LIB_LOWER_PROPERTIES_CONDITIONREASONS_H

#include "tenon/Core/Program/Program.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Finds the subexpression and the variables that decide an observer's condition in a state, for Monitor::explain.
/// `variables` are those that lowerSystem() gives the system.
std::optional<ConditionReason> explainConditionValue(const ObserverModel *observer, const SystemModel *system,
                                                     llvm::SMLoc where, llvm::ArrayRef<ProgramVariable> variables,
                                                     llvm::ArrayRef<DataValue> values);

} // namespace tenon

#endif // TENON_LIB_LOWER_PROPERTIES_CONDITIONREASONS_H
