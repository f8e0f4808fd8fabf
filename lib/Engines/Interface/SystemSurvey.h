//===- SystemSurvey.h - The steps that the threads of a system take -------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H
#define TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H

#include "StateCells.h"

#include "tenon/Lower/Lowered.h"

namespace tenon {

/// A step of some run, with the values that it had there.
struct TakenStep {
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 2> movers; ///< As in SystemStep, but without the monitor.
  std::vector<DataValue> message = {};
  std::map<uint32_t, CellAccess> accesses = {}; ///< By cell.
  bool fails = false;
  bool isEarly = false; ///< It can happen while the monitor and all cells but the links are as they were at first.
};

struct SystemSurvey {
  ProgramSystem system;
  StateCells cells{system};
  std::vector<TakenStep> steps = {};
  std::map<VariableId, SmallDomain> ranges = {}; ///< The least and the greatest value of each wide number.
  llvm::BitVector failing = {};                  ///< These components reach ERROR. The last bit is for the monitor.

  struct Edge {
    uint32_t from, to;
    std::optional<uint32_t> step; ///< There is none if only the monitor moves.
  };
  uint32_t stateCount = 0, initialCount = 0; ///< The initial states have the least numbers.
  std::vector<Edge> edges = {};
  std::vector<std::pair<uint32_t, uint32_t>> failures = {}; ///< A state, and a bit of `failing` for who has failed.
  /// Why the search has stopped early, if it has. All that it has found is still real.
  std::optional<LoweringFailure> gap = {};

  /// The action of a step with the values of its message, as the system calls it.
  LabelId actionOf(const TakenStep &step) const;
};

/// The most states that are listed for the interface of a thread.
uint64_t stateLimitOfThreads(const Budget &budget);

/// Visits each state of a system up to its violations, in time linear in the transitions. The system must have no
/// choices. It fails with Limit::States and a sentence about the system `name` if its values cannot be listed.
Lowered<SystemSurvey> surveySystem(ProgramSystem system, const std::string &name, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H
