//===- Races.h - Data races -----------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_RACES_H
#define TENON_LIB_CHECK_REFERENCE_RACES_H

#include "Steps.h"

namespace tenon::reference {

/// The name of a `step` is no partner, so what comes behind it belongs to Ways::reads, too.
void addReadsOfNamedSteps(Ways &ways);

/// Whether the state with these prospects and steps is a data race. The time is quadratic in their accesses.
bool isRace(llvm::ArrayRef<Prospect> prospects, const Meetings &meetings);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_RACES_H
