//===- BenefitOfDoubt.h - Formulas on runs that exceed a bound ------------===//
//
// This is part of the independent checker, and shares no code with the searches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H
#define TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H

#include "tenon/IR/Formulas/TemporalFormula.h"

#include <set>

namespace tenon {

/// Rewrites a formula for runs that a `bound` cuts off with a step labelled `beyond`. At that step, each action or
/// fluent takes the value that favors the formula. An action or fluent that no label in `occurring` can change keeps
/// its value. The time is linear in the formula's distinct nodes.
TemporalFormulaRef optimisticBeyondBound(const TemporalFormula &formula, const FluentTable &fluents, LabelId beyond,
                                         const std::set<LabelId> &occurring);

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H
