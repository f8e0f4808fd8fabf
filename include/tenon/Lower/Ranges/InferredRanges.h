//===- tenon/Lower/Ranges/InferredRanges.h - The ranges of integers in a closed system -===//
//
// An `int` that counts the iterations of a loop, or only holds thread numbers, takes few values. Compositional methods
// need to know these values before they translate the parts of a system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_RANGES_INFERREDRANGES_H
#define TENON_LOWER_RANGES_INFERREDRANGES_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Returns why the system's parts cannot be enumerated, or an empty string. Unlike whyNotExplicit(), it accepts an
/// `int` whose range can be inferred. The first call for a system with such an `int` lowers the system.
std::string whyPartsAreNotFinite(const SystemModel &system, Lowering &lowering);

/// Applies the ranges inferred for the whole system to its parts, before gatherVariables(). Nothing outside the system
/// may write its variables.
void addInferredRanges(ProgramSystem &parts, const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_RANGES_INFERREDRANGES_H
