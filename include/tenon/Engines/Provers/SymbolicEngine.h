//===- tenon/Engines/Provers/SymbolicEngine.h - The engines for data ------===//

#ifndef TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
#define TENON_ENGINES_PROVERS_SYMBOLICENGINE_H

#include "tenon/Check/Goals/SearchEngines.h"

namespace tenon {

/// Decides deadlock and safety of programs with finite data by a search of their compiled steps. It has the place of
/// the direct search in their schedule, and fails where a step has millions of inputs.
std::unique_ptr<Engine> statesEngine(SearchOptions options = {});

/// The solver as a contestant beside that search: checkProgram(), with turns that count work.
std::unique_ptr<Engine> solverEngine();
/// Whether the programs have numbers of a wide range, and steps that make small terms.
bool suitsSolver(const Task &task);

/// Decides deadlock and safety of any programs by checkProgram(). Its engines are one row of the table, because they
/// exchange facts. A limit on states leaves only single states, and one on sets only the searches.
std::unique_ptr<Engine> symbolicEngine(Reductions reductions = {});

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_SYMBOLICENGINE_H
