//===- UnsetLocals.h - Variables that are read before they are set --------===//

#ifndef TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
#define TENON_LIB_FRONT_SEMA_UNSETLOCALS_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Where the names of these variables of blocks and functions begin.
std::vector<llvm::SMLoc> localsWithoutInitializer(const ComponentModel &component);

/// Warns of each local variable that some path reads before setting it. It takes one pass over the statements.
void warnOfUnsetLocals(const ComponentModel &component, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNSETLOCALS_H
