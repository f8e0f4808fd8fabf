//===- UnsetLocals.h - Variables that are read before they are set --------===//

#ifndef TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
#define TENON_LIB_FRONT_SEMA_UNSETLOCALS_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Returns the source positions of the names of a component's uninitialized local variables.
std::vector<llvm::SMLoc> localsWithoutInitializer(const ComponentModel &component);

/// Rejects each read of a local variable that is unassigned on some path, or only warns if the variable starts with an
/// arbitrary value. Returns false after an error. The unit must not have been lowered by any pass. The time is linear
/// in its code with all calls inlined, apart from a limited number of unrolled loop iterations.
bool checkUnsetLocals(const ir::Unit &unit, DiagnosticEngine &diagnostics);

/// Rejects reads of unassigned local variables in the functions that a condition or a constant calls.
bool checkUnsetLocals(const ir::ExprRef &value, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
