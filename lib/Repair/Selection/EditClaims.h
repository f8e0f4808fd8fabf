//===- EditClaims.h - Classifying edits by kind of repair -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H

#include "tenon/Lower/Lower.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A classification of the composed system's actions, each identified by the last word of its label.
struct ActionFacts {
  llvm::StringSet<> jointActions; ///< The actions on which several processes or components synchronize.
  /// The actions that one process performs alone, although processes synchronize on another action with the same name.
  /// They suggest a missing partner.
  llvm::StringSet<> unpartneredActions;
  llvm::StringSet<> operationCalls;    ///< The actions that are calls of operations.
  llvm::StringSet<> starvedActions;    ///< The actions that the violated progress test waits for.
  bool failureNeedsPreemption = false; ///< True if the failure requires a thread to be preempted.
};

/// Returns the action names of the processes that behave like locks: they have two states, and switch between them only
/// by synchronized actions. `jointActions` is ActionFacts::jointActions.
llvm::StringSet<> actionsOfProcessLocks(llvm::StringRef system, const llvm::StringSet<> &jointActions,
                                        Lowering &lowering);

/// Updates each edit's ModelEdit::claimedKind (synchronization, condition, slip or guess) with facts about the composed
/// system that the syntax does not show. Also removes the edits that copy a thread for any purpose but changing its
/// lock order.
void assignClaims(std::vector<ModelEdit> &edits, const EditContext &words, const ActionFacts &facts,
                  llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
