//===- Copies.h - The copies of definitions in a network ------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_COPIES_H
#define TENON_LIB_ENGINES_CONTRACTS_COPIES_H

#include "Interference.h"

#include "tenon/Check/Goals/DefinitionUses.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// What a rule of a network is called at some level of the composition.
struct RuleName {
  LabelId label = LabelTable::Tau;   ///< It has a scope if it is hidden there.
  LabelId channel = LabelTable::Tau; ///< The channel or operation, if the label is one of its values.
  Delivery delivery = Delivery::Whole;
};
/// A rule has several names where a relabelling has merged actions.
using RuleNames = llvm::MapVector<LabelId, llvm::SmallVector<RuleName, 1>>;

/// A system with a component for each of its leaves.
struct LeafNetwork {
  SystemModel system;
  Network network;
  RuleNames names; ///< As the whole system calls the rules.
  /// The rules of messages and calls that fail before they have their values. Each takes a component to ERROR.
  llvm::DenseSet<LabelId> failures;
  bool isAlone = false; ///< It is a definition by itself, beside which the environment may do anything.
};

/// What the leaves of a copy do with a channel. A caller writes to an operation, and its provider reads from it.
struct ChannelUse {
  bool reads = false, writes = false;
  llvm::SmallDenseSet<uint32_t, 2> leaves;
};

/// One use of a definition in a system.
struct Copy {
  explicit Copy(LabelTable &labels) : channels(labels) {}

  std::string name;
  /// It has the definition, the values of all its parameters, and what the system does to its labels.
  SystemLeaf border;
  std::vector<uint32_t> leaves;             ///< Among them are the buffers and shared variables that are its own.
  RuleNames names;                          ///< The rules in which it takes part, as its definition calls them.
  llvm::DenseSet<LabelId> actions;          ///< The visible actions of the definition.
  llvm::DenseSet<LabelId> plainActions;     ///< Those that components have without values, even if they look like one.
  ChannelNames channels;                    ///< The channels, operations and steps with values among them.
  llvm::DenseMap<LabelId, ChannelUse> uses; ///< For each of these.
  bool isAll = false;                       ///< It is the whole network, and no part of it.

  /// Whether the label is one of the actions, or a value of one.
  bool has(LabelId label) const;
  std::vector<Component> componentsIn(const LeafNetwork &whole) const;
};

/// Lowers the system of that name, which may be DEFAULT. The error is an obstacle.
llvm::Expected<Lowered<LeafNetwork>> leafNetworkOf(llvm::StringRef system, Lowering &lowering);
/// The same for a definition by itself. The environment may store any value in the `changed` shared variables.
llvm::Expected<Lowered<LeafNetwork>> leafNetworkAlone(llvm::StringRef definition, llvm::ArrayRef<Value> arguments,
                                                      Lowering &lowering, llvm::ArrayRef<ChangedVariable> changed = {});

/// The outermost copies of these definitions in the system, or else `within` a copy of a composition. It fails with
/// UnfitSystem if one shares a variable with other parts.
llvm::Expected<std::vector<Copy>> copiesOf(const llvm::StringSet<> &definitions, const LeafNetwork &whole,
                                           Lowering &lowering, const Copy *within = nullptr);
/// All of a definition by itself.
Copy onlyCopyOf(llvm::StringRef definition, llvm::ArrayRef<Value> arguments, const LeafNetwork &alone,
                Lowering &lowering);

/// Whether a leaf is a buffer or provides shared variables, and so has no definition.
inline bool isImplicit(const SystemLeaf &leaf) {
  return leaf.component && (leaf.component->isBuffer || leaf.component->isShared);
}

/// Whether the LTS has the label, and does it only on the way to ERROR.
bool onlyFailsWith(const Lts &lts, LabelId label);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_COPIES_H
