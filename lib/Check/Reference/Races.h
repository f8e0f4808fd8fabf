//===- Races.h - Data races -----------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_RACES_H
#define TENON_LIB_CHECK_REFERENCE_RACES_H

#include "Steps.h"

namespace tenon::reference {

/// Whether the state with these prospects and steps is a data race. The time is quadratic in their accesses.
bool isRace(llvm::ArrayRef<Prospect> prospects, llvm::ArrayRef<Meeting> meetings);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_RACES_H
