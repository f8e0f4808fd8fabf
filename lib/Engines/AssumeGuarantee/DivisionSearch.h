//===- DivisionSearch.h - A rule on the divisions that suit a system ------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H

#include "WatchedSystem.h"

namespace tenon {

/// Applies the rule of the options as verify() does, and writes the sources of its assumptions.
///
/// A system of threads has no operands that say how to divide it, and the work of a rule can differ a thousandfold
/// between two divisions. So unless the user names one, several take turns under an allowance of work that grows. A
/// file of assumptions names neither its division nor its rule, so each that fits it is tried.
llvm::Expected<RuleEvidence> verifyAnyDivision(const WatchedSystem &system, const Question &question,
                                               const VerifyOptions &options, Lowering &lowering, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_DIVISIONSEARCH_H
