//===- SyncVariables.h - Variables used only for synchronization ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_SYNCVARIABLES_H
#define TENON_LIB_REPAIR_SELECTION_SYNCVARIABLES_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Separates a system's synchronization variables from its data, by what its steps read and write.
struct SyncVariables {
  explicit SyncVariables(const ProgramSystem &system);

  /// The variables used only for synchronization: those that decide whether an operation blocks, unless an operation
  /// returns them or other code uses them. Also includes a caller's variables that only carry a value, such as a
  /// ticket, between `synchronizingCalls`.
  llvm::BitVector variables;
  llvm::DenseSet<LabelId> synchronizingCalls; ///< The operations that wait or store, and store only to `variables`.
  llvm::DenseSet<LabelId> readOnlyCalls;      ///< The operations that return a value, and neither wait nor store.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SYNCVARIABLES_H
