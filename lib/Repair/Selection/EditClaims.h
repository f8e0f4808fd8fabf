//===- EditClaims.h - Which claim the form of an edit allows --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H

#include "tenon/Lower/Lower.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A classification of the composed system's actions, each identified by the last word of its label.
struct ActionFacts {
  llvm::StringSet<> jointActions; ///< The actions on which several processes or components synchronize.
  /// The actions that one process does alone, although another action with the same name is joint.
  llvm::StringSet<> loneActions;
  llvm::StringSet<> calls; ///< The actions that are calls of operations.
  bool isRace = false;     ///< True if the failure requires a thread to be preempted.
};

/// Returns the action names of the lock-like processes. These have two states, and only switch between them by joint
/// actions. `jointActions` is ActionFacts::jointActions.
llvm::StringSet<> actionsOfProcessLocks(llvm::StringRef system, const llvm::StringSet<> &jointActions,
                                        Lowering &lowering);

/// Sets the claims that the syntax alone does not show, and withdraws those that the composed system contradicts. Also
/// removes the edits that copy a thread for any purpose but changing its lock order.
void assignClaims(std::vector<ModelEdit> &edits, const EditContext &words, const ActionFacts &facts,
                  llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
