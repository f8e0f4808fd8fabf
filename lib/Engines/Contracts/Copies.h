//===- Copies.h - The instances (copies) of definitions in a network ------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_COPIES_H
#define TENON_LIB_ENGINES_CONTRACTS_COPIES_H

#include "Interference.h"

#include "tenon/Check/Goals/DefinitionUses.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// The name of a network's synchronization rule at some level of the composition.
struct RuleName {
  LabelId label = LabelTable::Tau;   ///< The name, which has a scope if it is hidden at that level.
  LabelId channel = LabelTable::Tau; ///< The channel or operation, if the label is one of its values.
  Delivery delivery = Delivery::Whole;
};
/// The names of each rule. A rule has several if a relabelling has merged actions.
using RuleNames = llvm::MapVector<LabelId, llvm::SmallVector<RuleName, 1>>;

/// A system lowered to a network with one LTS for each leaf (process or component).
struct LeafNetwork {
  SystemModel system;
  Network network;
  RuleNames names; ///< The names of the rules at the top level of the system.
  /// The rules of messages and calls that fail before their values are known. Each takes a component to ERROR.
  llvm::DenseSet<LabelId> failingRules;
  bool isIsolated = false; ///< True for a definition in isolation, whose environment may do anything.
};

/// How the leaves of a copy use a channel. A caller writes to an operation, and its provider reads from it.
struct ChannelUse {
  bool reads = false, writes = false;
  llvm::SmallDenseSet<uint32_t, 2> leaves;
};

/// One instance of a definition in a system.
struct Copy {
  explicit Copy(LabelTable &labels) : channels(labels) {}

  std::string name;
  /// The copy as if it were a single leaf: its definition, all parameter values, and the operators that the system
  /// applies to its labels.
  SystemLeaf border;
  std::vector<uint32_t> leaves;    ///< The leaves of the copy, including its private buffers and shared variables.
  RuleNames names;                 ///< The rules in which the copy takes part, as its definition names them.
  llvm::DenseSet<LabelId> actions; ///< The visible actions of the definition.
  /// The actions of components that carry no values, even if their labels look like messages.
  llvm::DenseSet<LabelId> plainActions;
  ChannelNames channels;                    ///< The channels, operations and steps with values among the actions.
  llvm::DenseMap<LabelId, ChannelUse> uses; ///< The use of each of these channels.
  bool isWholeNetwork = false;              ///< True if the copy is the whole network.

  /// Returns true if the label is one of the copy's actions, or a value of one.
  bool has(LabelId label) const;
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
llvm::Expected<std::vector<Copy>> copiesOf(const llvm::StringSet<> &definitions, const LeafNetwork &whole,
                                           Lowering &lowering, const Copy *within = nullptr);
/// Returns the copy that spans the whole network of a definition in isolation.
Copy isolatedCopyOf(llvm::StringRef definition, llvm::ArrayRef<Value> arguments, const LeafNetwork &alone,
                    Lowering &lowering);

/// Returns true if a leaf is a buffer or provides shared variables, and so has no definition.
inline bool isBufferOrMemory(const SystemLeaf &leaf) {
  return leaf.component && (leaf.component->isBuffer || leaf.component->isShared);
}

/// Returns true if the LTS has the label, and all transitions with it lead to ERROR.
bool onlyFailsWith(const Lts &lts, LabelId label);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_COPIES_H
