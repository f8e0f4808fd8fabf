//===- tenon/Core/Program/Power.h - A program composed with itself --------===//

#ifndef TENON_CORE_PROGRAM_POWER_H
#define TENON_CORE_PROGRAM_POWER_H

#include "tenon/Core/Program/Program.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// Composes `count` copies of a program over the same variables, called "with themselves" in table 1 of Frenkel,
/// Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022. All copies take a communication action
/// together, and interleave their other actions. The product accepts, or is at END, where all copies do, and is in
/// ERROR as soon as one copy is. It has all tuples of locations in lexical order, even unreachable ones. Fails if these
/// exceed `maxLocations`. The time is O(locations^count × transitions^count) for transitions with the same action.
llvm::Expected<Program> power(const Program &program, unsigned count, size_t maxLocations = 1'000'000);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_POWER_H
