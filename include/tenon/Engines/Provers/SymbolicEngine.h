//===- tenon/Engines/Provers/SymbolicEngine.h - The engines for data ------===//

#ifndef TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
#define TENON_ENGINES_PROVERS_SYMBOLICENGINE_H

#include "tenon/Check/Goals/SearchEngines.h"

namespace tenon {

/// Creates the engine that decides deadlock and safety of programs with finite data, by an explicit search of their
/// compiled steps. It is the direct search in the schedule for programs, and fails if a step has millions of inputs.
std::unique_ptr<Engine> statesEngine(SearchOptions options = {});

/// Adds an engine for each ProgramEngine to the table. The symbolic search is the method `symbolic`, and runs first
/// where statesEngine() does not apply. Elsewhere these engines are a last resort, unless the programs have numbers
/// with a wide range. A task with a limit on states gets only the explicit search. A task with a limit on sets gets
/// only the explicit and the symbolic search.
void addEnginesForData(EngineTable &table, Reductions reductions = {});

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
