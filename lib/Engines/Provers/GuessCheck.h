//===- GuessCheck.h - Finds the inductive subset of the guesses -----------===//

#ifndef TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
#define TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

namespace tenon {

/// Guesses invariants by guessLemmas(), keeps the inductive ones, and adds them to the known `facts`. The verdict is
/// Holds if together they exclude all violations. The graph must be fully expanded.
EngineAnswer checkGuesses(const StepGraph &graph, NodeLemmas facts, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
