//===- SystemChannels.h - The channels and operations of a whole system ---===//

#ifndef TENON_LIB_LOWER_CHANNELS_SYSTEMCHANNELS_H
#define TENON_LIB_LOWER_CHANNELS_SYSTEMCHANNELS_H

#include "../Processes/NetworkRules.h"

#include "tenon/Lower/SystemParts.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The channels of a system's components, by their names in the system.
class SystemChannels {
public:
  SystemChannels(const SystemModel &system, const Model &model);

  /// Relabels the parts with the labels of the system's synchronization rules. Variables stay local to each part, and
  /// events such as `c.3` are not yet turned into guards. Returns nothing after an error or at a limit. With `isOpen`,
  /// the environment calls the operations that no component calls. `outer` has the messages that
  /// matchingMonitoredMessages() added to the parts.
  Lowered<ProgramSystem> applySyncRules(SystemParts parts, Lowering &lowering, bool isOpen,
                                        const MessagesByChannel &outer = {});
  /// Returns the actions of all leaves, from which applySyncRules() has computed the synchronization rules.
  llvm::ArrayRef<LeafAction> leafActions() const { return actionsOfLeaves; }

  /// Returns the channel names. After applySyncRules(), they include the labels of the channels' rules.
  const ChannelNames &names() const { return channelNames; }

  /// Checks the message labels of a process or property. Reports an error at `where` and returns false if a label such
  /// as `c.3` names a value of a channel with too many values, or if a property has a label `c.x` that is neither a
  /// complete message nor an action of `parts`.
  bool checkMessageLabels(const Program &program, bool isMonitor, const ProgramSystem &parts, llvm::SMRange where,
                          Lowering &lowering) const;

  /// Turns each label `ch.v` of a program into an event `ch` that is guarded by the value v. A plain `ch` in the
  /// program then matches only the remaining values. Without a plain `ch`, those values get self-loops. The program's
  /// own reads and writes are unchanged.
  void matchMessageEvents(Program &program, TermContext &terms, bool inColumns = false) const;

  /// Returns true if components pass long lists, and no relabeling in the system names a single message.
  bool maySendListsAsArrays() const;
  /// Returns true if each long list received in the result of applySyncRules() is sent by a component, with the same
  /// type.
  bool longMessageTypesMatch(const ProgramSystem &connectedParts) const;

  /// Renames the events that name values to the form in a component's LTS (`c#1.3` for `c.3#1`), and adds them to
  /// `values`.
  void normalizeValueLabels(Program &program, llvm::DenseSet<LabelId> &values) const;

private:
  /// Resolves the calls whose meaning depends on the other components, given a program for each leaf. An operation
  /// without a caller never happens, unless the system `isOpen`. A call of a missing provider, as in `p[i].f()`, goes
  /// to ERROR. A buffer is cleared by any one of the components that can clear it.
  void resolveCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const;

  struct ChannelUsers {
    llvm::SmallVector<size_t, 2> readers, writers; ///< The indices of the leaves that use the channel.
    bool hasSeveralLeaves = false; ///< True if several leaves share the channel's rule, which excludes the environment.
    /// For a channel of numbers, the range of all values that its users' declarations allow.
    std::optional<ProgramVariable> valueRange;
  };
  void dropUnusedBufferClear(std::vector<Program> &programs, size_t buffer, LabelId clear) const;

  /// One message, such as `c.3`, that is relabeled or hidden individually, and therefore becomes a separate action.
  struct RelabeledMessage {
    const ChannelModel *channel = nullptr;
    std::vector<int64_t> values;
  };
  void collectRelabeledMessages(uint32_t leaf, const ChannelModel &channel, LeafAction::Role role);
  SystemLeaf splitEventsByMessage(uint32_t leaf, Program &program);
  bool addRule(const SyncRule &rule, ProgramSystem &result, DiagnosticEngine &diagnostics);
  ProgramVariable declaredRangeOf(const SyncRule::Participant &part) const;
  void setReadRange(ProgramAction &read) const;
  /// Restricts the messages and replies that the environment sends to values that `any` could yield, which excludes the
  /// numbers between enum members.
  void restrictEnvironmentInputs(Program &program, TermContext &terms) const;
  void relabelWithRules(uint32_t leaf, Program &program, const RuleLabelsByAction &images, TermContext &terms) const;
  void renameJointSteps(uint32_t leaf, Program &program, const RuleLabelsByAction &images) const;

  std::vector<LeafAction> actionsOfLeaves;
  std::vector<llvm::MapVector<LabelId, RelabeledMessage>>
      relabeledMessagesByLeaf; ///< For each leaf, by labels such as `c.3`.
  llvm::DenseSet<std::pair<const LabelOperation *, LabelId>> clausesNamingMessages;
  std::vector<LeafAction>
      splitMessageEvents; ///< The messages that splitEventsByMessage() has added as separate events.
  const SystemModel &system;
  const Model &model;
  LabelTable &labels;
  ChannelNames channelNames;
  llvm::DenseMap<LabelId, ChannelUsers> usersOfChannel;
  llvm::DenseSet<LabelId>
      plainActionLabels; ///< The actions of components that are not communications, by their names in the system.
};

/// Turns the action of a named step into a write whose message is the step's arguments. The message is undefined only
/// where the step fails before computing them, which is what the action's `definedAfter` says on entry.
void convertStepToArgumentSend(ProgramAction &step, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_SYSTEMCHANNELS_H
