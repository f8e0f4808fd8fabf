//===- tenon/Check/Goals/DefinitionUses.h - The copies of a definition ----===//
//
// A contract or an interface is about a definition, so it has to hold for each copy of it in each system of the file.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_DEFINITIONUSES_H
#define TENON_CHECK_GOALS_DEFINITIONUSES_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// The copies of a definition that have the same arguments in one system.
struct DefinitionUse {
  std::string system;
  std::vector<Value> arguments; ///< There is one for each parameter.
  bool isSpawned = false;

  friend bool operator==(const DefinitionUse &, const DefinitionUse &) = default;
};

/// The uses of a definition in all compositions, and in all components that spawn threads, at any depth. The first call
/// for a lowering flattens each of these. One that has an error is left out, and the error is not reported.
llvm::ArrayRef<DefinitionUse> usesOfDefinition(llvm::StringRef definition, Lowering &lowering);

/// The systems with data that a goal asks about, and then those that are no part of another system.
std::vector<const SystemModel *> systemsOfFile(Lowering &lowering);

/// The arguments of a definition, with the defaults for those that are not `given`.
std::vector<Value> withDefaultArguments(llvm::StringRef definition, llvm::ArrayRef<Value> given, const Model &model);
/// The same for a leaf.
std::vector<Value> allArgumentsOf(const SystemLeaf &leaf, const Model &model);

} // namespace tenon

#endif // TENON_CHECK_GOALS_DEFINITIONUSES_H
