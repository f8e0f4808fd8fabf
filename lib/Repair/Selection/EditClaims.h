//===- EditClaims.h - Which claim the form of an edit allows --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H

#include "tenon/Lower/Lower.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// What the composed system says about the last words of its actions.
struct ActionFacts {
  llvm::StringSet<> joint; ///< Several processes or components do these together.
  llvm::StringSet<> lone;  ///< One does these alone, although others with the same word are done together.
  llvm::StringSet<> calls; ///< These are operations.
  bool isRace = false;     ///< The failure needs a thread to be interrupted.
};

/// The last words of the actions of those processes that have two states, and do nothing by themselves but go from one
/// to the other. `joint` is as in ActionFacts.
llvm::StringSet<> wordsOfProcessLocks(llvm::StringRef system, const llvm::StringSet<> &joint, Lowering &lowering);

/// Sets the claims that the text alone does not show, and takes back those that the system speaks against. It also
/// removes the edits that copy a thread for anything but the order of its locks.
void assignClaims(std::vector<ModelEdit> &edits, const EditWords &words, const ActionFacts &facts,
                  llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EDITCLAIMS_H
