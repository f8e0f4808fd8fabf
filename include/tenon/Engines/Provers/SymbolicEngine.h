//===- tenon/Engines/Provers/SymbolicEngine.h - The engines for data ------===//

#ifndef TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
#define TENON_ENGINES_PROVERS_SYMBOLICENGINE_H

#include "tenon/Check/Goals/SearchEngines.h"

namespace tenon {

/// Creates the engine that decides deadlock and safety of programs with finite data, by an explicit search of their
/// compiled steps. The schedule uses it as the main search for programs. It fails if a step has millions of input
/// values.
std::unique_ptr<Engine> statesEngine(SearchOptions options = {});

/// Adds an engine for each ProgramEngine to the table. The symbolic search is `--method=symbolic`, and runs first where
/// statesEngine() does not apply. Elsewhere these engines are a last resort, unless the programs have numbers with a
/// wide range. A task with `maxStates` gets only the explicit search. A task that limits the number of symbolic state
/// sets gets only the explicit and the symbolic search.
void addEnginesForData(EngineTable &table, Reductions reductions = {});

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
