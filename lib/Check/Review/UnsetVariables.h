//===- UnsetVariables.h - Invariants about what never changes -------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H
#define TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Remarks on an invariant that holds although no statement that sets one of its variables ever runs. The search
/// usually finds such a statement within a few steps, and its work is proportional to that of the invariant's proof.
void remarkOnUnsetVariables(const Answer &invariant, Lowering &lowering, const CheckOptions &options);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H
