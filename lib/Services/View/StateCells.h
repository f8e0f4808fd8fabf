//===- StateCells.h - The states of a run, for tables ---------------------===//

#ifndef TENON_LIB_SERVICES_VIEW_STATECELLS_H
#define TENON_LIB_SERVICES_VIEW_STATECELLS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Returns the JSON member `cells` (see View/page/data.d.ts): the history along the run of each scalar variable, array
/// element or record field. Of a large variable, includes only the parts that change or that the violated condition
/// reads.
llvm::json::Array stateCellsOf(const Run &run, const DeclaredVariables &declared);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_STATECELLS_H
