//===- LostWorkRules.h - A fix that meets its goals by doing less ---------===//
//
// A real fix often does some work less often, so that alone is no reason to refuse it. But it then has *means* of its
// own: a store, message, call, lock, wait or loop that is new or has moved. A fix without any can only avoid work. It
// has to keep what every good run did, unless it tests for a state in which that work can never be done.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_LOSTWORKRULES_H
#define TENON_LIB_REPAIR_SELECTION_LOSTWORKRULES_H

#include "GhostCode.h"

#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// What the text and the runs say about one fix.
struct FixAndRuns {
  const CodeAlignment &versions;
  const GhostCode &ghosts; ///< Those of the old version.
  const LostWork &lost;
  const LockWords &locks;
  const llvm::StringSet<> &joint; ///< The actions with these words wait for a partner.
  bool hasOtherMeans;             ///< It has some outside of the code, such as a larger buffer.
  /// Whether the fix with these edits still meets the goals, and lets no thread wait for ever.
  llvm::function_ref<bool(std::vector<SourceEdit>)> isEnoughToWait;
};

struct WorkLoss {
  std::string sentence;
  bool changesQuestion = false; ///< Otherwise the fix only makes the program worse.
};

/// Finds the losses for which a fix is refused. The time is quadratic in the text, and isEnoughToWait is called at most
/// once.
std::vector<WorkLoss> lossesOfWork(const FixAndRuns &fix);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_LOSTWORKRULES_H
