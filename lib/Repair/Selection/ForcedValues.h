//===- ForcedValues.h - Statements that only force a value ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FORCEDVALUES_H
#define TENON_LIB_REPAIR_SELECTION_FORCEDVALUES_H

#include "GhostCode.h"

namespace tenon {

/// A store, or the declaration of one variable with a value.
struct ItemAssignment {
  llvm::StringRef variable;
  llvm::StringSet<> reads = {};     ///< The variables that the new value depends on.
  const ast::Expr *value = nullptr; ///< It is null unless the statement is a plain `x = value`.
};
std::optional<ItemAssignment> assignmentOf(const CodeItem &item, const CodeItems &version);

/// Whether a new item gives a variable the value that a goal wants, instead of computing it. It clamps a variable that
/// a goal reads, has a constant for a computed value, or copies the value that an assertion compares it with.
bool forcesValue(const CodeItem &now, const CodeAlignment &versions, const GhostCode &ghosts);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FORCEDVALUES_H
