//===- tenon/Engines/Provers/SymbolicEngine.h - The engines for data ------===//

#ifndef TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
#define TENON_ENGINES_PROVERS_SYMBOLICENGINE_H

#include "tenon/Check/Goals/SearchEngines.h"

namespace tenon {

/// Decides deadlock and safety of programs with finite data by a search of their compiled steps. It has the place of
/// the direct search in their schedule, and fails where a step has millions of inputs.
std::unique_ptr<Engine> statesEngine(SearchOptions options = {});

/// Adds a row for each ProgramEngine. The search of sets is the method `symbolic`, and begins where statesEngine() does
/// not apply. Beside that engine, all are a last resort unless the programs have numbers of a wide range. A task with a
/// limit on states gets only single states, and one with a limit on sets only the searches.
void addEnginesForData(EngineTable &table, Reductions reductions = {});

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
