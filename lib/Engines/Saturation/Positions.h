//===- Positions.h - Numbers that decide many writes of a command ---------===//
//
// A list that is shifted from some place on has a condition for each item, and all of them compare that place with a
// constant. Guessed one by one, they have exponentially many combinations, most of which contradict each other. So
// CellRelations guesses the place instead, as it does an index.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_POSITIONS_H
#define TENON_LIB_ENGINES_SATURATION_POSITIONS_H

#include "tenon/Core/CompiledSteps/Commands.h"
#include "tenon/Engines/Saturation/Meter.h"

namespace tenon::diagram {

struct Position {
  Term number;
  uint32_t level; ///< The highest one whose new value it decides.
};

/// The numbers that are cheaper to guess than the conditions in which the writes compare them with constants. One that
/// is computed from another comes behind it. The time is about linear in the terms of the writes.
std::vector<Position> positionsOf(const Command &command, llvm::ArrayRef<uint32_t> levelOf, Meter &meter);

/// A *count* is a number that is made of constants by sums and cases. So it has few values, however many cells its
/// conditions read. This is the sum of the counts among the operands of a sum, or null unless several of them vary.
Term countWithin(Term sum, TermContext &terms);
/// Constants among which are all values of a count, in ascending order.
std::vector<Term> valuesOfCount(Term count, TermContext &terms, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_POSITIONS_H
