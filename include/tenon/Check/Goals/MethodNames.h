//===- tenon/Check/Goals/MethodNames.h - The methods that code asks for ---===//

#ifndef TENON_CHECK_GOALS_METHODNAMES_H
#define TENON_CHECK_GOALS_METHODNAMES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

// The table of engines is open, so a method is known by the name that users write after `using` or --method.

/// The default method, in which the engines take turns as the engine table's Schedule says.
constexpr llvm::StringLiteral AutoMethod = "auto";
/// The method that visits all states, without reductions.
constexpr llvm::StringLiteral DirectMethod = "direct";
/// The method that skips states by partial-order and symmetry reduction.
constexpr llvm::StringLiteral ReducedMethod = "reduced";
/// The method that proves goals by assume-guarantee contracts, and also checks each contract by itself.
constexpr llvm::StringLiteral ContractsMethod = "contracts";

/// The methods for interface goals. The first three compute an interface, and `given` checks one that the user has
/// written.
constexpr llvm::StringLiteral ConstructMethod = "construct", LearnMethod = "learn", MayMustMethod = "maymust",
                              GivenMethod = "given";

} // namespace tenon

#endif // TENON_CHECK_GOALS_METHODNAMES_H
