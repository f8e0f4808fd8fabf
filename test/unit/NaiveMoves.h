//===- NaiveMoves.h - The moves of a system, by trying all ----------------===//

#ifndef TENON_TEST_UNIT_NAIVEMOVES_H
#define TENON_TEST_UNIT_NAIVEMOVES_H

#include "tenon/Core/Program/Replay.h"

namespace tenon {

/// All moves that are possible in a state. `valuesOf` lists the values of a type that the environment is to try.
/// For explicit exploration of small systems: tries all combinations of transitions.
std::vector<ConcreteMove>
possibleMoves(const ProgramSystem &system, const ConcreteState &state,
              llvm::function_ref<std::vector<DataValue>(const ProgramVariable &type)> valuesOf);

} // namespace tenon

#endif // TENON_TEST_UNIT_NAIVEMOVES_H
