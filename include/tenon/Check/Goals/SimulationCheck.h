//===- tenon/Check/Goals/SimulationCheck.h - Simulation between definitions -===//

#ifndef TENON_CHECK_GOALS_SIMULATIONCHECK_H
#define TENON_CHECK_GOALS_SIMULATIONCHECK_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Search/SimulationSearch.h"
#include "tenon/Lower/Lower.h"

#include <optional>
#include <string>

namespace tenon {

/// One of two compared systems: a definition, or the implicit composition DEFAULT, with the lowering of its model.
struct ComparedSystem {
  Lowering &lowering;
  llvm::StringRef name;
  std::string title = name.str(); ///< The name in the report.
};

/// Checks with searchSimulation() whether `right` simulates `left`. They may belong to different models, and a
/// composite on the left is not composed. The result has both titles, and the tree of actions that `right` cannot
/// match. With `certify`, certifySimulation() or certifyTree() checks the answer on the composed LTS. Variables that
/// are shared with other components count too; see compareInEnvironment(). Returns nullopt after reporting an error.
std::optional<Answer> checkSimulation(const ComparedSystem &left, const ComparedSystem &right,
                                      const SimulationOptions &options, bool certify);

/// Unfolds a counterexample tree for a report, and truncates it after 2000 actions.
std::vector<ActionTree> unfoldTree(const SpelledTree &tree);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SIMULATIONCHECK_H
