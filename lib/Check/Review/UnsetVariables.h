//===- UnsetVariables.h - Invariants about what never changes -------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H
#define TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Makes a remark if no statement that sets a variable of this invariant, which holds, ever runs. The search usually
/// meets one after a few steps, and is kept in proportion to the one that has proved the invariant.
void remarkOnUnsetVariables(const Answer &invariant, Lowering &lowering, const CheckOptions &options);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNSETVARIABLES_H
