//===- tenon/Check/Goals/MethodNames.h - The methods that code asks for ---===//

#ifndef TENON_CHECK_GOALS_METHODNAMES_H
#define TENON_CHECK_GOALS_METHODNAMES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

// The table of engines is open, so a method is known by the name that users write after `using` or --method.

/// It follows the schedule of the table.
constexpr llvm::StringLiteral AutoMethod = "auto";
/// It goes through all states.
constexpr llvm::StringLiteral DirectMethod = "direct";
/// It skips states by partial-order and symmetry reduction.
constexpr llvm::StringLiteral ReducedMethod = "reduced";
/// It proves goals by contracts, and also checks each contract by itself.
constexpr llvm::StringLiteral ContractsMethod = "contracts";

/// These find an interface, except for the last, which checks one that the user has written.
constexpr llvm::StringLiteral ConstructMethod = "construct", LearnMethod = "learn", MayMustMethod = "maymust",
                              GivenMethod = "given";

} // namespace tenon

#endif // TENON_CHECK_GOALS_METHODNAMES_H
