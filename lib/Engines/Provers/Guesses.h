//===- Guesses.h - Candidate invariants -----------------------------------===//

#ifndef TENON_LIB_ENGINES_PROVERS_GUESSES_H
#define TENON_LIB_ENGINES_PROVERS_GUESSES_H

#include "BlockGraph.h"

namespace tenon {

/// Returns groups of candidate invariants for each node of a fully expanded graph. Each group is harder for the solver
/// than the earlier ones, and its proof may need them. All quantified candidates bind the variable
/// StepGraph::firstFree().
std::vector<NodeLemmas> guessLemmas(const StepGraph &graph, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_GUESSES_H
