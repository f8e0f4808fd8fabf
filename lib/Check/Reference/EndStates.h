//===- EndStates.h - Valid end states -------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_ENDSTATES_H
#define TENON_LIB_CHECK_REFERENCE_ENDSTATES_H

#include "Assembly.h"
#include "Composition.h"
#include "Leaves.h"

namespace tenon::reference {

/// Whether a state without steps is a valid end state, and so not a deadlock (docs/semantics.md, Idle states).
/// `summaries` and `leafOffers` have one entry for each leaf. The time is linear in the partners of all ports.
bool isValidEndState(const Assembly &assembly, const Composition &composition, llvm::ArrayRef<LeafSummary> summaries,
                     llvm::ArrayRef<LeafOffers> leafOffers);

/// Whether a valid end state counts as the END of the whole system, and not just as idle.
bool hasSystemEnded(const Composition &composition, llvm::ArrayRef<LeafSummary> summaries,
                    llvm::ArrayRef<LeafOffers> leafOffers);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_ENDSTATES_H
