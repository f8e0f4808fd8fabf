//===- tenon/Lower/InferredRanges.h - The ranges of integers in a closed system -===//
//
// An `int` that counts the rounds of a loop, or that only holds the numbers of threads, takes few values. The methods
// that divide a system need to know which before they translate its parts.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_INFERREDRANGES_H
#define TENON_LOWER_INFERREDRANGES_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// This is whyNotExplicit(), except that an `int` counts as finite if Tenon infers its range. The first call for such a
/// system lowers it.
std::string whyNotFiniteParts(const SystemModel &system, Lowering &lowering);

/// Gives the parts of a system, which still have their own variables, the ranges of the whole. Nobody else may write
/// its variables.
void addInferredRanges(ProgramSystem &parts, const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_INFERREDRANGES_H
