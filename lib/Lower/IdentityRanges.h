//===- IdentityRanges.h - Ranges for the numbers of threads ---------------===//

#ifndef TENON_LIB_LOWER_IDENTITYRANGES_H
#define TENON_LIB_LOWER_IDENTITYRANGES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Gives a range to each `int` that only gets copies of constants, of numbers with a range, and of its like, also by
/// way of arrays, lists and messages. `int owner = -1; owner = me;` becomes `-1..N-1`. The proof of symmetry then finds
/// out which of these values are identities. All copies of a declaration get the same range.
///
/// It does nothing unless `source` has copies of a component. No run changes, provided that nobody outside of the
/// system writes its variables. The time is linear in the terms that are stored or sent.
void boundIdentities(ProgramSystem &system, const SystemModel &source);

} // namespace tenon

#endif // TENON_LIB_LOWER_IDENTITYRANGES_H
