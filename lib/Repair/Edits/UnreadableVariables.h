//===- UnreadableVariables.h - Shared variables that no guard may read ----===//

#ifndef TENON_LIB_REPAIR_EDITS_UNREADABLEVARIABLES_H
#define TENON_LIB_REPAIR_EDITS_UNREADABLEVARIABLES_H

#include "CodeContents.h"

namespace tenon {

/// Returns the names and calls of a definition, without those of its assertions.
CodeContents contentsOutsideAssertions(const ast::Definition &definition);

/// Returns the shared variables that are in scope in a definition, but that the real program could not read there.
/// These are the ghost variables, and the variables of another node: a component that is not `given`, if both exchange
/// messages and have no variable in common. Takes time quadratic in the definitions of the system.
llvm::StringSet<> unreadableVariablesIn(const ast::Definition &definition, const EditContext &editContext);

/// Removes the edits that make a condition read one of the unreadableVariablesIn() its definition.
void dropConditionsOnUnreadableVariables(std::vector<ModelEdit> &edits, const EditContext &editContext);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_UNREADABLEVARIABLES_H
