//===- InitialValues.h - The arbitrary values with which variables start --===//

#ifndef TENON_LIB_FRONT_SEMA_INITIALVALUES_H
#define TENON_LIB_FRONT_SEMA_INITIALVALUES_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Engines let each column without an initial value start with any number. This gives the system a restriction for
/// each variable of which only some such rows are arbitrary values, because its type has variants or gaps.
void restrictInitialValues(SystemModel &system, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_INITIALVALUES_H
