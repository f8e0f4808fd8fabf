//===- tenon/Check/Goals/DefinitionUses.h - The copies of a definition ----===//
//
// A contract or an interface is about a definition, so it has to hold for each copy of it in each system of the file.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_DEFINITIONUSES_H
#define TENON_CHECK_GOALS_DEFINITIONUSES_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Represents all instances of a definition that have the same arguments in one system.
struct DefinitionUse {
  std::string system;
  std::vector<Value> arguments; ///< One value for each parameter.
  bool isSpawned = false;

  friend bool operator==(const DefinitionUse &, const DefinitionUse &) = default;
};

/// Returns the uses of a definition in all compositions and in all components that spawn threads, at any depth. The
/// first call for a lowering flattens all compositions, and silently skips those with errors.
llvm::ArrayRef<DefinitionUse> usesOfDefinition(llvm::StringRef definition, Lowering &lowering);

/// Returns the systems with data that a goal asks about, followed by those that are not part of another system.
std::vector<const SystemModel *> topLevelAndGoalSystems(Lowering &lowering);

/// Returns the `given` arguments of a definition, completed with the defaults.
std::vector<Value> withDefaultArguments(llvm::StringRef definition, llvm::ArrayRef<Value> given, const Model &model);
/// Returns the arguments of one instance in a system, completed with the defaults.
std::vector<Value> allArgumentsOf(const SystemLeaf &leaf, const Model &model);

} // namespace tenon

#endif // TENON_CHECK_GOALS_DEFINITIONUSES_H
