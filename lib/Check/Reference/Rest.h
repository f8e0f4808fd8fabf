//===- Rest.h - Where a system may stand still ----------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_REST_H
#define TENON_LIB_CHECK_REFERENCE_REST_H

#include "Assembly.h"
#include "Composition.h"
#include "Leaves.h"

namespace tenon::reference {

/// Whether a state without steps is no deadlock (docs/semantics.md, Idle states). Each leaf has a profile, and a
/// prospect in that state. The time is linear in the partners of all ports.
bool mayRest(const Assembly &assembly, const Composition &composition, llvm::ArrayRef<Profile> profiles,
             llvm::ArrayRef<Prospect> prospects);

/// Whether a state in which the leaves may rest is even the END of the whole.
bool isEnd(const Composition &composition, llvm::ArrayRef<Profile> profiles, llvm::ArrayRef<Prospect> prospects);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_REST_H
