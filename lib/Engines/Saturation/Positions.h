//===- Positions.h - Numbers that decide many writes of a command ---------===//
//
// Shifting a list from some position on gives a condition for each item, and all of them compare that position with a
// constant. CellRelations must guess such conditions. Guessed one by one, they have exponentially many combinations,
// most of them contradictory. So it guesses the position instead, as it does an index.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_POSITIONS_H
#define TENON_LIB_ENGINES_SATURATION_POSITIONS_H

#include "tenon/Core/CompiledSteps/Commands.h"
#include "tenon/Engines/Saturation/Meter.h"

namespace tenon::diagram {

struct Position {
  Term number;
  uint32_t level; ///< The highest level whose new value depends on the number.
};

/// Returns the numbers that are cheaper to guess than the conditions in which the writes compare them with constants. A
/// number comes after those that it is computed from. Takes time about linear in the terms of the writes.
std::vector<Position> positionsOf(const Command &command, llvm::ArrayRef<uint32_t> levelOf, Meter &meter);

/// Returns the sum of the *counts* among the operands of a sum, or null unless several of them vary. A count is built
/// from constants by sums and conditionals, so it has few values, however many cells its conditions read.
Term countWithin(Term sum, TermContext &terms);
/// Returns a superset of the values of a count, in ascending order.
std::vector<Term> valuesOfCount(Term count, TermContext &terms, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_POSITIONS_H
