//===- StateCells.h - The states of a run, for tables ---------------------===//

#ifndef TENON_LIB_SERVICES_VIEW_STATECELLS_H
#define TENON_LIB_SERVICES_VIEW_STATECELLS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Returns the `cells` of a run with programs, as View/page/data.d.ts describes them. For a large variable, includes
/// only the cells that change or that the violated condition reads.
llvm::json::Array stateCellsOf(const Run &run, const DeclaredVariables &declared);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_STATECELLS_H
