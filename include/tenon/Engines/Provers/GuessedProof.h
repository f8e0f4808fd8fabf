//===- tenon/Engines/Provers/GuessedProof.h - Guess and check -------------===//
//
// Candidate invariants are guessed from the code of a system and from some of its runs. Those that a step can violate
// are dropped, until the rest is inductive. This finds what the other engines for data rarely do: polynomial equations,
// bounds such as `sum <= 255 * i`, and properties of all elements in a segment of a long array.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_PROVERS_GUESSEDPROOF_H
#define TENON_ENGINES_PROVERS_GUESSEDPROOF_H

#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// Tries to prove by guessed invariants that no violation is reachable. The verdict is Holds or Unknown. The interval
/// analysis runs first, and ProgramAnswer::engine is set only if that alone finds the proof. With `certifies`, the
/// verdict is Holds only if certifyInvariant() agrees. Suits systems with few control states and variables.
ProgramAnswer proveByGuessing(const ProgramSystem &system, bool certifies, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_GUESSEDPROOF_H
