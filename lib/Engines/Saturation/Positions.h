//===- Positions.h - Numbers that decide many writes of a command ---------===//
//
// Shifting a list from some position on assigns a conditional value to each item, and each condition compares that
// position with a constant. CommandRelations must guess the outcomes of such conditions. Guessed one by one, they have
// exponentially many combinations, most of them contradictory. So CommandRelations guesses the position itself, as it
// does for an array index.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_POSITIONS_H
#define TENON_LIB_ENGINES_SATURATION_POSITIONS_H

#include "tenon/Core/CompiledSteps/Commands.h"
#include "tenon/Engines/Saturation/Meter.h"

namespace tenon::diagram {

struct GuessedNumber {
  Term number;
  uint32_t level; ///< The highest diagram level whose new value depends on `number`.
};

/// Returns the numbers that a command's assignments compare with many constants, such as the position at which a list
/// is shifted. Guessing such a number is cheaper than guessing each comparison. A number is listed after those that it
/// is computed from. Takes time about linear in the assigned terms.
std::vector<GuessedNumber> numbersToGuess(const Command &command, llvm::ArrayRef<uint32_t> levelOf, Meter &meter);

/// Returns the part of a sum that consists of *counts*, such as `(a ? 1 : 0) + (b ? 1 : 0)`, or null unless it has at
/// least two that are not constant. A count is built from constants by sums and conditionals, so it has few values,
/// however many variables its conditions read.
Term countingSummandsOf(Term sum, TermContext &terms);
/// Returns a superset of the values of a term that is built from constants by sums and conditionals, in ascending
/// order.
std::vector<Term> possibleValuesOfCount(Term count, TermContext &terms, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_POSITIONS_H
