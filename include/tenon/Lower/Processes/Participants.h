//===- tenon/Lower/Processes/Participants.h - Who takes part in which action -===//

#ifndef TENON_LOWER_PROCESSES_PARTICIPANTS_H
#define TENON_LOWER_PROCESSES_PARTICIPANTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// A process, component or property within a system.
struct Participant {
  /// One action of the participant. A channel counts as one action, whatever its values.
  struct ParticipantAction {
    LabelId labelInDefinition = 0; ///< The action's name in the participant's definition.
    /// The action's name in the system. A hidden name ends in `#` and the number of the composite that hides it.
    LabelId labelInSystem = 0;
    /// True if the participant has a transition with this action, not counting a property's transitions to ERROR.
    /// Otherwise the participant blocks or forbids the action.
    bool hasTransition = false;
    bool isChannel = false;
    /// A ProvidedOperation (an operation, or a buffer's `c.clear`) happens only when another participant calls it.
    enum class Role { Plain, Call, ProvidedOperation } role = Role::Plain;
  };
  SystemLeaf leaf;
  bool isProperty = false;
  std::vector<ParticipantAction> actions;
};

/// Returns the participants of a definition, or of DEFAULT, through all levels of composition and hiding. Nothing is
/// composed, so the time is linear in the sizes of the processes and of their alphabets in the system. The result is
/// empty if the system has errors or more than 10,000 participants, or if the budget runs out.
std::vector<Participant> participantsOf(llvm::StringRef system, Lowering &lowering);

/// Returns the labels on the transitions of an LTS. For a property, returns only those that it allows somewhere.
llvm::DenseSet<LabelId> transitionLabelsOf(const Lts &lts, bool isProperty);

/// Returns the channel in `channels` of which `label` is a message (`c` for `c.3`), or else the label itself.
LabelId channelOfMessageLabel(LabelId label, const llvm::DenseSet<LabelId> &channels, const LabelTable &table);

/// Returns where the participant's definition mentions this action, or else where the participant is named.
llvm::SMRange sourceRangeOfAction(const Participant &participant, LabelId written, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_PROCESSES_PARTICIPANTS_H
