//===- InitialValues.h - Restricting arbitrary initial values -------------===//

#ifndef TENON_LIB_FRONT_SEMA_INITIALVALUES_H
#define TENON_LIB_FRONT_SEMA_INITIALVALUES_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Adds an implicit `initially` condition for each uninitialized variable whose type has variants (as in a union) or
/// gaps (as in a numbered `enum`). Engines choose each scalar of such a variable freely, but only some combinations are
/// values of the type.
void restrictInitialValues(SystemModel &system, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_INITIALVALUES_H
