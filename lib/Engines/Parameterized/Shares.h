//===- Shares.h - Each member's contribution to a counter -----------------===//
//
// A view cannot see that a counter such as `refs` counts the threads outside the view. So each member gets a *share* of
// the counter. A store changes its member's share by the new value minus the old one. Storing a constant resets the
// base to that constant and all shares to zero.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H

#include "FieldClasses.h"

namespace tenon {

/// Returns the system with a Ledger for each of these counters, which must have initial values. Its runs are unchanged.
FamilySystem withLedgers(const ClassifiedSystem &classified, llvm::ArrayRef<FieldId> counters);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
