//===- FormulaGraph.h - How much of a graph a formula needs ---------------===//

#ifndef TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H
#define TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H

#include "tenon/Check/Goals/LiveSystem.h"

namespace tenon {

/// The graph on which a formula about finite data is answered, whose fluents have these conditions. For a large system
/// it may be only a part that has a violation, or come with the result of a search on the fly.
Lowered<LiveSystem> graphForFormula(const Question &question, const TemporalFormula &formula,
                                    std::vector<ir::ExprRef> conditions, Lowering &lowering,
                                    const CheckOptions &options);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_FORMULAGRAPH_H
