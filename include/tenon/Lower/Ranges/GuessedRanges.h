//===- tenon/Lower/Ranges/GuessedRanges.h - Ranges that a proof has to confirm -===//
//
// A component can become a transition system only if its variables have ranges. The range of a shared `int` often
// follows from the very protocol that is to be proved, so it is guessed. A component goes to ERROR when a value leaves
// its guessed range. A proof that ERROR is unreachable therefore confirms the guess, but a counterexample may be
// spurious.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_RANGES_GUESSEDRANGES_H
#define TENON_LOWER_RANGES_GUESSEDRANGES_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct GuessedRange {
  SmallDomain range;
  /// If not empty, the few values within `range` that a shared variable or buffer takes, such as 0, 50 and 100 for an
  /// account balance.
  std::vector<int64_t> sparseValues = {};
};
/// Maps the qualified names of variables to their guessed ranges.
using GuessedRanges = llvm::StringMap<GuessedRange>;

/// Returns true if the system could be decomposed, except that it has integers whose ranges cannot be inferred
/// (InferredRanges.h).
bool needsGuessedRanges(const SystemModel &system, Lowering &lowering);

/// Guesses the ranges from a search of at most about a million states. Fails, naming the variable, if one takes too
/// many values. Also fails if a step or `goal` (which may be null) can read an arbitrary initial value, because no
/// proof could confirm a guess about that.
llvm::Expected<GuessedRanges> guessRanges(const SystemModel &system, const BoundObserver *goal, Lowering &lowering);

/// Applies the ranges to a system's parts before gatherVariables(), for Lowering::extendedNetwork(). The inputs of each
/// part are narrowed to the messages that its partners can compute from values in these ranges. The time is linear in
/// the parts.
void imposeRanges(ProgramSystem &parts, const GuessedRanges &ranges);

} // namespace tenon

#endif // TENON_LOWER_RANGES_GUESSEDRANGES_H
