//===- SharedVariables.h - Shared variables and their providers -----------===//

#ifndef TENON_LIB_FRONT_SEMA_SHAREDVARIABLES_H
#define TENON_LIB_FRONT_SEMA_SHAREDVARIABLES_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/StringMap.h"

namespace tenon {

struct SharedDeclaration {
  llvm::SMRange range;                             ///< The source range of the declared name.
  ir::VariableRef variable = {};                   ///< Null before its definition, and after an error.
  bool isMutex = false;                            ///< True for a mutex, whose variable is true while it is held.
  const ast::ChannelDefinition *channel = nullptr; ///< Set if the variable holds the queues of this shared channel.
};
using SharedDeclarations = llvm::StringMap<SharedDeclaration>;

/// Returns the name that a variable was declared with, which is `p` for the member `p.id` of a record.
inline llvm::StringRef declaredNameOf(const VariableModel &variable) {
  return variable.sourcePath.variableName;
}

/// Adds *providers*, the leaves that own the shared variables which the other leaves use. Two variables get the same
/// provider only if one step uses both, which keeps providers small for compositional methods. A provider is named
/// after its first variable, and copies its source range and top-level operand from the first leaf that uses it.
/// Lowering adds its operations.
void addSharedVariableProviders(SystemModel &system);
/// Returns the provider of these variables, with a name that is not in `taken`.
SystemLeaf makeSharedVariableProvider(std::vector<VariableModel> variables, const llvm::StringSet<> &taken);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_SHAREDVARIABLES_H
