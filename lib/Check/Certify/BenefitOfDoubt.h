//===- BenefitOfDoubt.h - Formulas on runs that pass a bound --------------===//
//
// For the independent checker: nothing here is shared with the searches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H
#define TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H

#include "tenon/IR/Formulas/TemporalFormula.h"

#include <set>

namespace tenon {

/// The formula in which, at a step with the label `beyond`, each use of an action or a fluent has the value that helps.
/// One that no `occurring` label can change keeps its value. The time is linear in the shared nodes.
TemporalFormulaRef withBenefitOfDoubt(const TemporalFormula &formula, const FluentTable &fluents, LabelId beyond,
                                      const std::set<LabelId> &occurring);

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_BENEFITOFDOUBT_H
