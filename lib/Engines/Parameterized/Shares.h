//===- Shares.h - Each thread's contribution to a counter -----------------===//
//
// A view of a few threads cannot express that a counter such as `refs` also counts the threads outside the view. So the
// counter is split into a base and a *share* for each thread, which are ghost fields. An assignment to the counter adds
// the change in value to the share of the assigning thread. Assigning a constant sets the base to that constant and all
// shares to zero.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H

#include "FieldClasses.h"

namespace tenon {

/// Returns the system with a CounterDecomposition for each of these counters, which must have initial values. The ghost
/// fields do not change the system's runs.
FamilySystem withCounterShares(const ClassifiedSystem &classified, llvm::ArrayRef<FieldId> counters);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARES_H
