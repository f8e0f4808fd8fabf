//===- tenon/Engines/Provers/GuessedProof.h - Guess and check -------------===//
//
// Conditions are guessed from the text of a system and from some of its runs. Those that a step can break are dropped,
// until the rest is an invariant. This finds what the other engines for data seldom do: equations between polynomials,
// bounds such as `sum <= 255 * i`, and what all elements in a part of a long array have in common.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_PROVERS_GUESSEDPROOF_H
#define TENON_ENGINES_PROVERS_GUESSEDPROOF_H

#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// Tries to prove that no violation can be reached. The verdict is Holds or Unknown. It names an engine only if the
/// facts of Intervals, on which it builds, are enough. With `certifies`, it is Holds only if certifyInvariant() agrees.
/// It suits systems with few places and variables.
ProgramAnswer proveByGuessing(const ProgramSystem &system, bool certifies, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_GUESSEDPROOF_H
