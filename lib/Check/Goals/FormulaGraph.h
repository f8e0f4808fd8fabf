//===- FormulaGraph.h - How much of a graph a formula needs ---------------===//

#ifndef TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H
#define TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H

#include "tenon/Check/Goals/LivenessSystem.h"

namespace tenon {

/// Builds the state graph on which a formula about finite data is checked. `conditions` are the state predicates that
/// define the formula's fluents. For a large system, the result may be only a subgraph that contains a violation, or
/// may carry the outcome of an on-the-fly search.
Lowered<LivenessSystem> graphForFormula(const Question &question, const TemporalFormula &formula,
                                        std::vector<ir::ExprRef> conditions, Lowering &lowering,
                                        const CheckOptions &options);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H
