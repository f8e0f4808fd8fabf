//===- ProcessRules.h - What an edit of an FSP process has to respect -----===//
//
// Nearly any goal of an FSP model can be met by making one process join or block the actions of another, or by letting
// it spin. No author would do that, so the search drops such edits.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_PROCESSRULES_H
#define TENON_LIB_REPAIR_SELECTION_PROCESSRULES_H

#include "EditClaims.h"

#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Repair/Selection/EditSearch.h"

#include <map>

namespace tenon {

/// Knows which FSP process of a system performs which action, and which pairs of actions acquire and release a lock.
class ProcessRules {
public:
  /// Composes nothing, so the time is linear in the size of each process for each lock that it uses. `lowering` must
  /// outlive this object.
  ProcessRules(llvm::StringRef system, Lowering &lowering);

  /// Removes the edits that write an action into a process, unless the model shows that it is missing there.
  void dropUnfoundedActions(std::vector<ModelEdit> &edits, const EditContext &context, const DefinitionGraph &mentions,
                            const ActionFacts &facts) const;
  /// Returns why an edited version of `system` is senseless, or an empty string. A process must not start to misuse a
  /// lock, to offer one action in two alternatives, or to do a shared action alone. The version has to share the label
  /// table of the constructor's model.
  llvm::StringRef findBrokenRule(const Revision &revision, llvm::StringRef system, Lowering &version) const;

private:
  /// Two actions of a process that lead a partner out of its initial state and back, such as `left.get` and `left.put`.
  struct LockUse {
    LabelId acquire, release;
    bool isContended; ///< True if another process uses the same lock.
    bool isBalanced;  ///< True if the two actions alternate in the process, beginning with `acquire`.
  };
  struct Process {
    const Participant *participant;
    LtsRef lts;
    std::vector<LockUse> lockUses = {};
  };
  /// The names of the actions that an edit may write into one definition. A name is a label without its numbers.
  struct ActionNames {
    llvm::StringSet<> own;     ///< The definition performs these already.
    llvm::StringSet<> missing; ///< A goal, a lock or a partner counts on these, and the definition lacks them.
    llvm::StringSet<> lone;    ///< Only one participant has these in its alphabet.
    llvm::StringSet<> untaken; ///< Only one other definition performs these.
    llvm::StringSet<> ofLocks; ///< These acquire or release a lock that the definition does not use.
  };
  struct RoundTrip;

  using Performer = std::pair<size_t, LabelId>; ///< An index into `processes`, and that process's name for a label.

  static std::vector<RoundTrip> roundTripsOf(const Lts &lts);
  llvm::ArrayRef<Performer> performersOf(LabelId label) const;
  void findUsesOfLock(const Process &lock);
  bool takesCounterpart(const Process &user, const Process &owner, LabelId action) const;
  ActionNames actionNamesOf(const Process &process, llvm::ArrayRef<LabelPath> candidates,
                            const ActionFacts &facts) const;

  LabelTable &labels;
  std::vector<Participant> participants;
  std::vector<Process> processes; ///< The participants that are FSP processes, without the properties.
  std::map<LabelId, std::vector<Performer>> performers; ///< The processes that perform each label of the system.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_PROCESSRULES_H
