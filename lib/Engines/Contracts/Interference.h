//===- Interference.h - Writes of other components to shared variables ----===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H
#define TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H

#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon {

struct ChangedVariable {
  const VariableModel *declaration = nullptr;
  bool isAnyElementChanged = false; ///< True if any element may change.
  std::set<int64_t> elements = {};  ///< The array elements that may change, unless `isAnyElementChanged` is set.
};

/// Returns the shared variables and buffers of an isolated definition that other components may change. A mutex counts
/// only if another component may unlock it without holding it, since merely holding it only delays the definition.
std::vector<ChangedVariable> variablesChangedByOthers(llvm::StringRef definition, const SystemModel &alone,
                                                      const Model &model);

/// Adds steps that let the given shared variables take any value between any two steps of the system. Each program must
/// still have its own list of variables.
void addInterference(ProgramSystem &system, llvm::ArrayRef<ChangedVariable> variables);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_INTERFERENCE_H
