//===- InitialValues.h - Restricting arbitrary initial values -------------===//

#ifndef TENON_LIB_FRONT_SEMA_INITIALVALUES_H
#define TENON_LIB_FRONT_SEMA_INITIALVALUES_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Adds a restriction for each uninitialized variable whose type has variants or gaps. Engines let each uninitialized
/// column start with any number, but for such a type only some combinations are valid arbitrary values.
void restrictInitialValues(SystemModel &system, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_INITIALVALUES_H
