//===- ProverRows.h - Registers the engines for data in an EngineTable ----===//

#ifndef TENON_LIB_ENGINES_PROVERS_PROVERROWS_H
#define TENON_LIB_ENGINES_PROVERS_PROVERROWS_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// Adapts the engines to their caller, which wants either evidence for a report or the raw answer.
struct ProverAdapter {
  std::function<ProgramCheckOptions(const Task &)> optionsOf;
  std::function<Finding(const ProgramAnswer &, const Task &, const Budget &)> findingOf;
  bool hasExplicitSearch = false; ///< True if the table already has the explicit search for finite data.
};

void addProverEngines(EngineTable &table, const ProverAdapter &caller);

/// Returns the obstacle to report when an engine needs programs with finite data.
std::string whyNotFinite(const Task &task);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_PROVERROWS_H
