//===- GuessCheck.h - Finds the inductive subset of the guesses -----------===//

#ifndef TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
#define TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H

#include "BlockGraph.h"
#include "EngineAnswer.h"

namespace tenon {

/// Adds the inductive guesses of guessLemmas() to the facts of a complete graph. The verdict is Holds if they exclude
/// all violations.
EngineAnswer checkGuesses(const StepGraph &graph, NodeLemmas facts, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_GUESSCHECK_H
