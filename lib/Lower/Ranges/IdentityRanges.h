//===- IdentityRanges.h - Inferring the ranges of thread identities -------===//

#ifndef TENON_LIB_LOWER_RANGES_IDENTITYRANGES_H
#define TENON_LIB_LOWER_RANGES_IDENTITYRANGES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Gives a range to each `int` that its assignments keep within small bounds whatever their guards are, including
/// through arrays, lists and messages. `int owner = -1; owner = me;` gets `-1..N-1`. The symmetry proof then determines
/// which of these values are thread identities. All copies of a declaration get the same range.
///
/// Does nothing unless `source` has several copies of a component. Behavior is preserved, provided that nothing outside
/// the system writes its variables. Each term that is stored or sent is evaluated a few times.
void inferThreadIdRanges(ProgramSystem &system, const SystemModel &source);

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_IDENTITYRANGES_H
