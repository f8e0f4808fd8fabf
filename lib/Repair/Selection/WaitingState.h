//===- WaitingState.h - The variables that only say who waits -------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_WAITINGSTATE_H
#define TENON_LIB_REPAIR_SELECTION_WAITINGSTATE_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Tells the means of synchronization from the data of a system, by what its steps read and write.
struct WaitingState {
  explicit WaitingState(const ProgramSystem &system);

  /// These are the variables of providers on which it depends whether a call has to wait, unless an operation simply
  /// returns them, or anything else uses them. A caller's variable belongs to them if it only carries a ticket from one
  /// of the `calls` to the next.
  llvm::BitVector variables;
  llvm::DenseSet<LabelId> calls;    ///< These operations wait or store, and store to nothing but those variables.
  llvm::DenseSet<LabelId> readings; ///< These return a value, and neither wait nor store.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_WAITINGSTATE_H
