//===- UnsetLocals.h - Variables that are read before they are set --------===//

#ifndef TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
#define TENON_LIB_FRONT_SEMA_UNSETLOCALS_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Returns the source positions of the names of a component's uninitialized local variables.
std::vector<llvm::SMLoc> localsWithoutInitializer(const ComponentModel &component);

/// Rejects each read of a local variable that is unassigned on some path. If the variable then has an arbitrary value,
/// only warns. Returns false after an error. No pass may have run on the unit. The time is linear in its code with all
/// calls inlined, apart from a limited number of loop iterations.
bool checkUnsetLocals(const ir::Unit &unit, DiagnosticEngine &diagnostics);

/// Runs the same check on the functions that a condition or a constant calls.
bool checkUnsetLocals(const ir::ExprRef &value, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
