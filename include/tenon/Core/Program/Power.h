//===- tenon/Core/Program/Power.h - A program composed with itself --------===//

#ifndef TENON_CORE_PROGRAM_POWER_H
#define TENON_CORE_PROGRAM_POWER_H

#include "tenon/Core/Program/Program.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// Composes `count` copies of a program over the same variables. This is called "with themselves" in the published
/// table (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, table 1). The copies
/// communicate together, by the same action, and take turns for everything else; the whole accepts, or is END, where
/// all do. All tuples of locations are there, in lexical order, those that nothing reaches as well; the whole is in
/// ERROR as soon as one copy is. It fails if there would be more than `maxLocations`. The time is
/// O(locations^count × transitions^count) for transitions with the same action.
llvm::Expected<Program> power(const Program &program, unsigned count, size_t maxLocations = 1'000'000);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_POWER_H
