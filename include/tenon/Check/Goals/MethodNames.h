//===- tenon/Check/Goals/MethodNames.h - The methods that code asks for ---===//

#ifndef TENON_CHECK_GOALS_METHODNAMES_H
#define TENON_CHECK_GOALS_METHODNAMES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

// The table of engines is open, so a method is known by the name that users write after `using` or --method.

/// Follows the schedule of the engine table.
constexpr llvm::StringLiteral AutoMethod = "auto";
/// Visits all states.
constexpr llvm::StringLiteral DirectMethod = "direct";
/// Skips states by partial-order and symmetry reduction.
constexpr llvm::StringLiteral ReducedMethod = "reduced";
/// Proves goals by contracts, and also checks each contract by itself.
constexpr llvm::StringLiteral ContractsMethod = "contracts";

/// These find an interface, except for the last, which checks one that the user has written.
constexpr llvm::StringLiteral ConstructMethod = "construct", LearnMethod = "learn", MayMustMethod = "maymust",
                              GivenMethod = "given";

} // namespace tenon

#endif // TENON_CHECK_GOALS_METHODNAMES_H
