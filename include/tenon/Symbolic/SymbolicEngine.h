//===- tenon/Symbolic/SymbolicEngine.h - The engines for data, as one row -===//

#ifndef TENON_SYMBOLIC_SYMBOLICENGINE_H
#define TENON_SYMBOLIC_SYMBOLICENGINE_H

#include "tenon/Check/Engine.h"
#include "tenon/Search/Walk.h"

namespace tenon {

/// Decides deadlock and safety of programs by checkProgram(). Its engines are one row of the table, because they
/// exchange facts. A limit on states leaves only single states, and one on sets only the searches. The seed is
/// that of its random walks.
std::unique_ptr<Engine> symbolicEngine(uint64_t seed = DefaultSeed);

} // namespace tenon

#endif // TENON_SYMBOLIC_SYMBOLICENGINE_H
