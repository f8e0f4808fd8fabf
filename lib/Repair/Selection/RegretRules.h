//===- RegretRules.h - What no repair may make worse ----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REGRETRULES_H
#define TENON_LIB_REPAIR_SELECTION_REGRETRULES_H

#include "Scenario.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// What the violated goals ask a repair to take away.
struct Concessions {
  llvm::DenseSet<LabelId> forbidden, limited;
  llvm::DenseSet<LabelId> late;    ///< These values of an action occur only after a violation.
  llvm::DenseSet<LabelId> watched; ///< The goals speak of these actions.
  bool wantsNoneStuck = false;
};

/// One system before and after a revision.
struct BeforeAndAfter {
  const Revision &revision;
  StateSpace &faulty, &repaired;
  const Behavior &before, &after;
  const Behavior &owed;       ///< What the faulty system does without the actions that may go.
  const BehaviorChange &lost; ///< What has gone of that.
  const ScenarioChange &scenario;
  const std::optional<BadRun> &newDeadlock;
  llvm::function_ref<bool(const BadRun &)> isOldDeadlock; ///< It searches the faulty system for a deadlock.
  const Concessions &concessions;
  const llvm::StringSet<> &lockWords; ///< As LockWords::all.
  const llvm::StringSet<> &receiving; ///< As receivingVariablesOf() returns them.
  bool isRace;
  bool isWhole; ///< It is the system of the question, and all its states were seen after the revision.

  /// The operations that were called and no longer are, unless as many others have taken their place.
  Behavior::Names droppedOperations() const;
  /// The variables that could change, and after an edit of a value no longer can.
  Behavior::Names frozenVariables() const;
  Behavior::Names newlySpinning() const;
  /// The threads that can get stuck after the revision, and have an end or an action. The others, such as the nodes of
  /// a protocol, also count as stuck when all their work is done.
  Behavior::Names stuckAtWork() const;
};

/// Marks a revision for each rule that it breaks, and returns the sentences about these that a BehaviorChange does not
/// have. docs/repair-reference.md lists the rules by their names.
std::vector<std::string> applyRegretRules(const BeforeAndAfter &change, Assessment &assessment);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REGRETRULES_H
