//===- tenon/Explore/TraceValues.h - The data behind labels ---------------===//

#ifndef TENON_EXPLORE_TRACEVALUES_H
#define TENON_EXPLORE_TRACEVALUES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

struct CheckResult;
class Lowering;

/// The text of the silent step in which the transition system of a component chooses its initial values.
constexpr llvm::StringLiteral InitialChoiceText = "(initial values)";

/// Gives the runs of a result that was found on transition systems the texts and values of the components' steps. A run
/// stays as it is unless a short search along its labels and movers comes to the same outcome.
void addTraceValues(CheckResult &result, Lowering &lowering);

} // namespace tenon

#endif // TENON_EXPLORE_TRACEVALUES_H
