//===- ProverEngines.h - Registers the engines for programs with data -----===//

#ifndef TENON_LIB_ENGINES_PROVERS_PROVERENGINES_H
#define TENON_LIB_ENGINES_PROVERS_PROVERENGINES_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// Callbacks that adapt the engines for programs to their caller, which wants either evidence for a report or the raw
/// ProgramAnswer.
struct ProverAdapter {
  std::function<ProgramCheckOptions(const Task &)> optionsOf;
  std::function<Finding(const ProgramAnswer &, const Task &, const Budget &)> findingOf;
  bool hasExplicitSearch = false; ///< True if the table already has the explicit search for finite data.
};

void addProverEngines(EngineTable &table, const ProverAdapter &caller);

/// Returns why an engine for programs with finite data cannot take the task, or an empty string if it can.
std::string whyNotFinite(const Task &task);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PROVERS_PROVERENGINES_H
