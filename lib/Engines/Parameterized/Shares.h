//===- Shares.h - Who has put how much into a counter ---------------------===//
//
// A view cannot see that `refs` counts the threads outside of it. So each member gets a *share* of the counter. A store
// changes the share of its member by the new value minus the one that it overwrites. A store of a constant begins anew,
// with that as the base and all shares zero.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H

#include "FieldClasses.h"

namespace tenon {

/// The system with a ledger for each of these counters, which must have initial values. It has the same runs.
FamilySystem withLedgers(const ClassifiedSystem &classified, llvm::ArrayRef<FieldId> counters);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
