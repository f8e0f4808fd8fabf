//===- GuessCheck.h - The guesses that all steps keep ---------------------===//

#ifndef TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
#define TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

namespace tenon {

/// Adds to the facts of a complete graph those of guessLemmas() that are invariants. The verdict is Holds if they
/// exclude all violations.
EngineAnswer checkGuesses(const StepGraph &graph, NodeLemmas facts, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
