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

  /// Relabels the parts with the labels of the system's synchronization rules. The parts keep their own variables, and
  /// events still name values. Returns nothing after an error or at a limit. With `isOpen`, the environment calls the
  /// operations that no component calls. `outer` has the messages that withOuterMessages() added to the parts.
  Lowered<ProgramSystem> connect(SystemParts parts, Lowering &lowering, bool isOpen, const ChannelValues &outer = {});
  /// Returns the actions for which connect() has found rules.
  llvm::ArrayRef<LeafAction> leafActions() const { return actionsOfLeaves; }

  /// Returns the channel names. After connect(), they include the labels of the channels' rules.
  const ChannelNames &names() const { return channelNames; }

  /// Reports an error at `where` and returns false if a process or property names a value of a channel with too many
  /// values, or if a property names a partial message that is not an action of the system's `parts` either.
  bool checkMessageLabels(const Program &program, bool isMonitor, const ProgramSystem &parts, llvm::SMRange where,
                          Lowering &lowering) const;

  /// Turns each label `ch.v` of a program into an event `ch` that is guarded by the value v. If the program also has a
  /// plain `ch`, that matches the other values. Otherwise the program ignores them. Its own reads and writes are
  /// unchanged.
  void matchMessageEvents(Program &program, TermContext &terms, bool inColumns = false) const;

  /// Returns true if components pass long lists, and no relabeling in the system names a single message.
  bool mayPassColumns() const;
  /// Returns true if each long list received in the result of connect() is sent by a component, with the same type.
  bool longMessageTypesMatch(const ProgramSystem &connectedParts) const;

  /// Renames the events that name values to the form in a component's LTS (`c#1.3` for `c.3#1`), and adds them to
  /// `values`.
  void normalizeValueLabels(Program &program, llvm::DenseSet<LabelId> &values) const;

private:
  /// Resolves the calls whose meaning depends on the other components, given a program for each leaf. An operation
  /// without a caller never happens, unless the system `isOpen`. A call of a missing provider, as in `p[i].f()`, goes
  /// to ERROR. A buffer is cleared by any one of the components that can clear it.
  void resolveCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const;

  struct Users {
    llvm::SmallVector<size_t, 2> readers, writers; ///< The indices of the leaves that use the channel.
    bool isShared = false; ///< True if several leaves share the channel's rule, which excludes the environment.
    /// For a channel of numbers, the range of all values that its users' declarations allow.
    std::optional<ProgramVariable> valueRange;
  };
  void dropUnusedClear(std::vector<Program> &programs, size_t buffer, LabelId clear) const;

  /// One message, such as `c.3`, that a relabeling or hiding names, and that therefore becomes a separate action.
  struct NamedMessageAction {
    const ChannelModel *channel = nullptr;
    std::vector<int64_t> values;
  };
  void findNamedMessages(uint32_t leaf, const ChannelModel &channel, LeafAction::Role role);
  SystemLeaf splitEvents(uint32_t leaf, Program &program);
  bool addRule(const SyncRule &rule, ProgramSystem &result, DiagnosticEngine &diagnostics);
  ProgramVariable boundsOf(const SyncRule::Part &part) const;
  void setReadRange(ProgramAction &read) const;
  /// Restricts the environment's messages and replies to the values that an arbitrary choice could produce.
  void restrictEnvironmentInputs(Program &program, TermContext &terms) const;
  void applyRules(uint32_t leaf, Program &program, const RuleLabels &images, TermContext &terms) const;
  void renameJointSteps(uint32_t leaf, Program &program, const RuleLabels &images) const;

  std::vector<LeafAction> actionsOfLeaves;
  std::vector<llvm::MapVector<LabelId, NamedMessageAction>> namedMessages; ///< For each leaf, by labels such as `c.3`.
  llvm::DenseSet<std::pair<const LabelOperation *, LabelId>> namedValues;
  std::vector<LeafAction> splitMessages; ///< The messages that splitEvents() has added as separate events.
  const SystemModel &system;
  const Model &model;
  LabelTable &labels;
  ChannelNames channelNames;
  llvm::DenseMap<LabelId, Users> channels;
  llvm::DenseSet<LabelId> actions; ///< The plain actions of components.
};

/// Makes the action of a named step send its arguments. The message is undefined only where the step fails before
/// computing them, as given by the `definedAfter` of its event.
void sendArguments(ProgramAction &step, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_SYSTEMCHANNELS_H
