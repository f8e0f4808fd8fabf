//===- tenon/Lower/GuessedRanges.h - Ranges that a proof has to confirm ---===//
//
// A part becomes a transition system only if its variables have ranges. That of a shared `int` often follows from the
// very protocol that is to be proved, so it is guessed. A part goes to ERROR where a value leaves its guessed range. A
// proof that ERROR cannot be reached therefore confirms the guess, but a run to ERROR need not be one of the system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_GUESSEDRANGES_H
#define TENON_LOWER_GUESSEDRANGES_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct GuessedRange {
  SmallDomain range;
  /// Unless it is empty, a shared variable or a buffer has only these numbers of its range, as a balance has.
  std::vector<int64_t> sparse = {};
};
/// By the qualified names of the variables.
using GuessedRanges = llvm::StringMap<GuessedRange>;

/// Whether the system has integers for which InferredRanges.h finds no range, and no other obstacle to its division.
bool needsGuessedRanges(const SystemModel &system, Lowering &lowering);

/// Takes the ranges from a search of about a million states at most. It fails with a clause about a variable that has
/// too many values. No proof could confirm a guess about the start, so it also fails if a step or the `goal`, which may
/// be null, can see an arbitrary initial value.
llvm::Expected<GuessedRanges> guessRanges(const SystemModel &system, const BoundObserver *goal, Lowering &lowering);

/// Gives the ranges to parts that still have their own variables, for Lowering::extendedNetwork(). Each part then
/// expects only the messages that its partners can make of such values. The time is linear in the parts.
void imposeRanges(ProgramSystem &parts, const GuessedRanges &ranges);

} // namespace tenon

#endif // TENON_LOWER_GUESSEDRANGES_H
