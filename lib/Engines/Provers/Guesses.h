//===- Guesses.h - Conditions that may be invariants ----------------------===//

#ifndef TENON_LIB_ENGINES_PROVERS_GUESSES_H
#define TENON_LIB_ENGINES_PROVERS_GUESSES_H

#include "BlockGraph.h"

namespace tenon {

/// Groups of guesses for each node of a complete graph. A group is harder for the solver than those before it, and may
/// need them. All quantified guesses bind the one variable StepGraph::firstFree().
std::vector<NodeLemmas> guessLemmas(const StepGraph &graph, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_GUESSES_H
