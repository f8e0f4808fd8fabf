//===- tenon/Lower/Participants.h - Who takes part in which action --------===//

#ifndef TENON_LOWER_PARTICIPANTS_H
#define TENON_LOWER_PARTICIPANTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// A process, component or property within a system.
struct Participant {
  /// One of its actions. A channel is one action, whatever its values are.
  struct Part {
    LabelId written = 0; ///< What its definition calls it.
    /// What the system calls it. A hidden one ends in `#` and the number of the composite that hides it.
    LabelId label = 0;
    /// Whether the participant has a transition with this action; a property's transitions to ERROR do not count. If it
    /// has none, it blocks or forbids the action.
    bool isDone = false;
    bool isChannel = false;
    /// An offer, of an operation or of `c.clear`, happens only when it is asked for.
    enum class Role { Plain, Call, Offer } role = Role::Plain;
  };
  SystemLeaf leaf;
  bool isProperty = false;
  std::vector<Part> parts;
};

/// The participants of a definition, or of DEFAULT, through all levels of composition and hiding. Nothing is composed:
/// the time is linear in the sizes of the processes and of their alphabets in the system. The result is empty if the
/// system has errors or more than 10,000 participants, or if the budget ends.
std::vector<Participant> participantsOf(llvm::StringRef system, Lowering &lowering);

/// The labels that an LTS has transitions with; of a property, those that it allows somewhere.
llvm::DenseSet<LabelId> labelsDoneBy(const Lts &lts, bool isProperty);

/// The channel among `channels` of which `label` is a value (`c` for `c.3`), or else the label itself.
LabelId withoutValue(LabelId label, const llvm::DenseSet<LabelId> &channels, const LabelTable &table);

/// Where the definition of a participant writes this action; failing that, where the participant is named.
llvm::SMRange placeOfAction(const Participant &participant, LabelId written, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_PARTICIPANTS_H
