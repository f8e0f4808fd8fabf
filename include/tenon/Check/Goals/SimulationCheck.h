//===- tenon/Check/Goals/SimulationCheck.h - Simulation between definitions -===//

#ifndef TENON_CHECK_GOALS_SIMULATIONCHECK_H
#define TENON_CHECK_GOALS_SIMULATIONCHECK_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Search/SimulationSearch.h"
#include "tenon/Lower/Lower.h"

#include <optional>
#include <string>

namespace tenon {

/// One side of a comparison: a definition, or DEFAULT, with the lowering of its model.
struct ComparedSystem {
  Lowering &lowering;
  llvm::StringRef name;
  std::string title = name.str(); ///< The name in the report.
};

/// Checks whether `right` simulates `left`, of one model or of two, by searchSimulation(): a composite on the left is
/// not composed. The result has both titles, and the tree that `right` cannot do. With `certify`, certifySimulation()
/// or certifyTree() checks the answer on the composed LTS. If the result is nullopt, the diagnostics of a lowering say
/// why. Variables that the two share with others count, as compareInEnvironment() says.
std::optional<Answer> checkSimulation(const ComparedSystem &left, const ComparedSystem &right,
                                      const SimulationOptions &options, bool certify);

/// Unfolds a counterexample tree for a report, and truncates it after 2000 actions.
std::vector<ActionTree> unfoldTree(const SpelledTree &tree);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SIMULATIONCHECK_H
