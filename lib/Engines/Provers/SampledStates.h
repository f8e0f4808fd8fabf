//===- SampledStates.h - Random samples of the states at each node --------===//

#ifndef TENON_LIB_ENGINES_PROVERS_SAMPLEDSTATES_H
#define TENON_LIB_ENGINES_PROVERS_SAMPLEDSTATES_H

#include "StepGraph.h"

namespace tenon {

/// A constant term for each variable of the StepGraph.
using SampledState = std::vector<Term>;

/// Returns some distinct reachable states for each node of a fully expanded graph. They come from a fixed number of
/// random steps with small inputs.
std::vector<std::vector<SampledState>> sampleStates(const StepGraph &graph, const Budget &budget);

Term valueIn(const StepGraph &graph, const SampledState &state, Term term);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_SAMPLEDSTATES_H
