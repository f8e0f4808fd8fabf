//===- ProverRows.h - The engines for data as rows of a table -------------===//

#ifndef TENON_LIB_ENGINES_PROVERS_PROVERROWS_H
#define TENON_LIB_ENGINES_PROVERS_PROVERROWS_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// How the rows serve their caller, who wants either evidence for a report or the answer as it is.
struct ProverCaller {
  std::function<ProgramCheckOptions(const Task &)> optionsOf;
  std::function<Finding(const ProgramAnswer &, const Task &, const Budget &)> findingOf;
  bool hasSearchOfStates = false; ///< Its table already has the engine that begins with finite data.
};

void addProverRows(EngineTable &table, const ProverCaller &caller);

/// The obstacle of an engine for programs with finite data.
std::string whyNotFinite(const Task &task);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_PROVERROWS_H
