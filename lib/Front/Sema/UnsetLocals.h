//===- UnsetLocals.h - Variables that are read before they are set --------===//

#ifndef TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
#define TENON_LIB_FRONT_SEMA_UNSETLOCALS_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Where the names of these variables of blocks and functions begin.
std::vector<llvm::SMLoc> localsWithoutInitializer(const ComponentModel &component);

/// Refuses each read of a local variable that some path has not set, unless the variable then has an arbitrary value.
/// That case gets a warning. Returns false after an error. The unit must be as Sema has checked it. The time is linear
/// in its code with all calls inlined, apart from a limited number of loop iterations.
bool checkUnsetLocals(const ir::Unit &unit, DiagnosticEngine &diagnostics);

/// The same for the functions that a condition or a constant calls.
bool checkUnsetLocals(const ir::ExprRef &value, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
