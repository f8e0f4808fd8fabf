//===- Interference.h - What others do to shared variables ----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H
#define TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H

#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon {

struct ChangedVariable {
  const VariableModel *declared = nullptr;
  bool isWhole = false;            ///< Any element may change.
  std::set<int64_t> elements = {}; ///< Otherwise, only these of an array do.
};

/// The shared variables and buffers of a definition by itself that components beside it may change. A mutex is among
/// them only if one of those may free it without having taken it, since to hold it only makes the definition wait.
std::vector<ChangedVariable> variablesChangedByOthers(llvm::StringRef definition, const SystemModel &alone,
                                                      const Model &model);

/// Lets these variables take any value between any two steps. The programs still have their own variables.
void addInterference(ProgramSystem &system, llvm::ArrayRef<ChangedVariable> variables);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H
