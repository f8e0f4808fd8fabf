//===- Copies.h - The instances (copies) of definitions in a network ------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_COPIES_H
#define TENON_LIB_ENGINES_CONTRACTS_COPIES_H

#include "Interference.h"

#include "tenon/Check/Goals/DefinitionUses.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// The label that a synchronization rule of a network has at one nesting level of the composition. For example, the
/// rule `a.send.1` of `a:P` is called `send.1` inside P.
struct SyncRuleLabel {
  LabelId label = LabelTable::Tau;   ///< The label, which carries a scope tag if it is hidden at that level.
  LabelId channel = LabelTable::Tau; ///< The channel or operation, such as `send`, if the label is a message or call,
                                     ///< such as `send.1`.
  Delivery delivery = Delivery::Complete;
};
/// Maps each synchronization rule to its labels at one nesting level. It has several if a relabeling has merged
/// actions.
using LabelsBySyncRule = llvm::MapVector<LabelId, llvm::SmallVector<SyncRuleLabel, 1>>;

/// A system lowered to a network with one LTS for each leaf (process or component).
struct LeafNetwork {
  SystemModel system;
  Network network;
  LabelsBySyncRule
      topLevelLabelsOfRule; ///< The labels that the synchronization rules have at the top level of the system.
  /// The synchronization rules of messages and calls that fail before their values are known. Each takes a component to
  /// ERROR.
  llvm::DenseSet<LabelId> failingRules;
  bool isIsolated = false; ///< True for a definition in isolation, whose environment may do anything.
};

/// How the components (leaves) of one instance use a channel or operation. Calling an operation counts as writing to
/// it, and implementing it counts as reading.
struct ChannelUse {
  bool reads = false, writes = false;
  llvm::SmallDenseSet<uint32_t, 2> leaves;
};

/// One instance of a definition in a system.
struct DefinitionCopy {
  explicit DefinitionCopy(LabelTable &labels) : channels(labels) {}

  std::string name;
  /// The instance's definition, all its parameter values, and the label operators (prefixes, relabeling, hiding) that
  /// the system applies to it, stored as if the instance were a single component.
  SystemLeaf instantiation;
  std::vector<uint32_t>
      leaves; ///< The indices of the instance's components, including its private buffers and shared variables.
  LabelsBySyncRule localLabelsOfRule; ///< The synchronization rules in which the instance takes part, with their labels
                                      ///< in its definition.
  llvm::DenseSet<LabelId> actions;    ///< The visible actions of the definition.
  /// The actions that components declare without values. Such an action `c.1` is not a message, even if `c` is a
  /// channel.
  llvm::DenseSet<LabelId> plainActions;
  ChannelNames channels; ///< Those of `actions` that carry values: channels, operations and steps with arguments.
  llvm::DenseMap<LabelId, ChannelUse> channelUses; ///< How the instance uses each channel and operation.
  bool isWholeNetwork = false;                     ///< True if the instance comprises all components of its network.

  /// Returns true if the label is one of the instance's actions or channels, or a message on such a channel.
  bool hasActionOrMessage(LabelId label) const;
  std::vector<Component> componentsIn(const LeafNetwork &whole) const;
};

/// Lowers the system with this name, which may be DEFAULT. An error explains why contracts do not apply to it.
llvm::Expected<Lowered<LeafNetwork>> leafNetworkOf(llvm::StringRef system, Lowering &lowering);
/// Lowers a definition in isolation. The environment may store any value in the `changed` shared variables.
llvm::Expected<Lowered<LeafNetwork>> isolatedLeafNetwork(llvm::StringRef definition, llvm::ArrayRef<Value> arguments,
                                                         Lowering &lowering,
                                                         llvm::ArrayRef<ChangedVariable> changed = {});

/// Returns the outermost copies of these definitions in the system, or inside the copy `within` if that is given. Fails
/// with UnsuitableSystem if a copy shares a variable with other parts.
llvm::Expected<std::vector<DefinitionCopy>> copiesOf(const llvm::StringSet<> &definitions, const LeafNetwork &whole,
                                                     Lowering &lowering, const DefinitionCopy *within = nullptr);
/// Returns the instance that comprises all components of `alone`, the network of a definition that is lowered in
/// isolation.
DefinitionCopy isolatedCopyOf(llvm::StringRef definition, llvm::ArrayRef<Value> arguments, const LeafNetwork &alone,
                              Lowering &lowering);

/// Returns true if a component (leaf) is implicit: a channel's buffer, or the holder of shared variables.
inline bool isBufferOrMemory(const SystemLeaf &leaf) {
  return leaf.component && (leaf.component->isBuffer || leaf.component->isShared);
}

/// Returns true if the LTS has the label, and all transitions with it lead to ERROR.
bool labelAlwaysLeadsToError(const Lts &lts, LabelId label);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_COPIES_H
