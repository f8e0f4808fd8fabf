//===- SystemChannels.h - The channels and operations of a whole system ---===//

#ifndef TENON_LIB_LOWER_SYSTEMCHANNELS_H
#define TENON_LIB_LOWER_SYSTEMCHANNELS_H

#include "NetworkRules.h"

#include "tenon/Lower/SystemParts.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The channels of a system's components, by the names that the system knows them by.
class SystemChannels {
public:
  SystemChannels(const SystemModel &system, const Model &model);

  /// Gives the parts the labels of the system's rules. They keep their own variables, and events still name values.
  /// There is nothing after an error or at a limit. With `isOpen`, the environment calls what nobody else does.
  /// `outer` has the messages that withOuterValues() has given to the parts.
  Lowered<ProgramSystem> connect(SystemParts parts, Lowering &lowering, bool isOpen, const ChannelValues &outer = {});
  /// The actions that connect() has found rules for.
  llvm::ArrayRef<LeafAction> leafActions() const { return connected; }

  /// After connect(), the rules of the channels are among them.
  const ChannelNames &names() const { return known; }

  /// False, with an error at `where`, if a process or property names a value of a channel that has too many, or a
  /// property names a part of a message that is no action of the system's `parts` either.
  bool checkValues(const Program &program, bool isMonitor, const ProgramSystem &parts, llvm::SMRange where,
                   Lowering &lowering) const;

  /// Makes each label `ch.v` of a program an event `ch` that picks this value. Where it has `ch`, too, that stands for
  /// the other values; otherwise these pass it by. Its own reads and writes stay as they are.
  void followValues(Program &program, TermContext &terms, bool inColumns = false) const;

  /// Whether components pass long lists, and no relabelling names single values beside them.
  bool mayPassColumns() const;
  /// Whether each long list that is received in the result of connect() comes from a component, with the same type.
  bool arePartnersAlike(const ProgramSystem &connectedParts) const;

  /// Spells the events that name values as the LTS of a component does, `c#1.3` for `c.3#1`, and adds them to `values`.
  void spellValues(Program &program, llvm::DenseSet<LabelId> &values) const;

private:
  /// Decides what depends on who else is there, given a program for each leaf. An operation that nobody calls does not
  /// happen, unless the system `isOpen`. A call of a provider that is not there, `p[i].f()`, goes to ERROR. A buffer is
  /// cleared by any one of those who can.
  void settleCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const;

  struct Users {
    llvm::SmallVector<size_t, 2> readers, writers; ///< Numbers of leaves.
    bool isShared = false;                         ///< Several leaves have its rule, so the environment does not.
    /// For numbers, these bounds hold all that the leaves of the rule can write or read, by their own channels.
    std::optional<ProgramVariable> passing;
  };
  void dropUnusedClearing(std::vector<Program> &programs, size_t buffer, LabelId clear) const;

  /// One value of a leaf's channel that a relabelling or hiding names, and that is therefore an action of its own.
  struct SingleValue {
    const ChannelModel *channel = nullptr;
    std::vector<int64_t> values;
  };
  void findSingleValues(uint32_t leaf, const ChannelModel &channel, LeafAction::Role role);
  SystemLeaf splitEvents(uint32_t leaf, Program &program);
  bool addRule(const SyncRule &rule, ProgramSystem &result, DiagnosticEngine &diagnostics);
  ProgramVariable boundsOf(const SyncRule::Part &part) const;
  void admitPassing(ProgramAction &read) const;
  /// The environment sends and answers only arbitrary values.
  void limitEnvironment(Program &program, TermContext &terms) const;
  void applyRules(uint32_t leaf, Program &program, const RuleLabels &images, TermContext &terms) const;
  void renameJointSteps(uint32_t leaf, Program &program, const RuleLabels &images) const;

  std::vector<LeafAction> connected;
  std::vector<llvm::MapVector<LabelId, SingleValue>> singleValues; ///< For each leaf, by labels such as `c.3`.
  llvm::DenseSet<std::pair<const LabelOperation *, LabelId>> namedValues;
  std::vector<LeafAction> splitOff; ///< The values that splitEvents() has added to events.
  const SystemModel &system;
  const Model &model;
  LabelTable &labels;
  ChannelNames known;
  llvm::DenseMap<LabelId, Users> channels;
  llvm::DenseSet<LabelId> actions; ///< The plain ones of components.
};

/// Makes the action of a named step write its arguments. The message is undefined only where the step fails before it
/// has them, which the `definedAfter` of its event says.
void sendArguments(ProgramAction &step, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_LOWER_SYSTEMCHANNELS_H
