//===- SystemSurvey.h - The steps that the threads of a system take -------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H
#define TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H

#include "StateCells.h"

#include "tenon/Lower/Lowered.h"

namespace tenon {

/// A step that occurs in some run, with its concrete values.
struct ObservedStep {
  /// The component and transition of each participant, except the monitor.
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 2> participants;
  std::vector<DataValue> message = {};
  std::map<uint32_t, CellAccess> accesses = {}; ///< The step's reads and writes, keyed by the index of the StateCell.
  bool fails = false;
  /// True if the step can occur while the monitor and all memory locations (StateCells) have their initial values. The
  /// flags that start or join threads are ignored.
  bool isEnabledAtStart = false;
};

/// The explored state graph of a system of threads, with the concrete messages and memory accesses of each step.
struct SystemSurvey {
  ProgramSystem system;
  StateCells cells{system};
  std::vector<ObservedStep> steps = {};
  std::map<VariableId, SmallDomain> observedRanges = {}; ///< The observed range of each number with a large domain.
  llvm::BitVector failedComponents = {}; ///< The components that reach ERROR. The last bit is for the monitor.

  struct Edge {
    uint32_t from, to;
    std::optional<uint32_t> step; ///< An index into `steps`, or nullopt if only the monitor moves.
  };
  uint32_t stateCount = 0,
           initialStateCount = 0; ///< The number of states, and the number of initial states, which are numbered first.
  std::vector<Edge> edges = {};
  /// Each failing state, paired with the index in `failedComponents` of the component that failed.
  std::vector<std::pair<uint32_t, uint32_t>> failingStates = {};
  /// The reason why the search stopped early, if it did. The steps and failures found so far are still real.
  std::optional<LoweringFailure> whyIncomplete = {};

  /// Returns the system's label for the action of a step, including the values of its message.
  LabelId actionOf(const ObservedStep &step) const;
};

/// Returns the maximum number of states that are enumerated for the interface of a thread.
uint64_t stateLimitOfThreads(const Budget &budget);

/// Explores a system up to its violations and records its steps, in time linear in the transitions. No step may have
/// ProgramAction::choices. Fails with Limit::States and a message about the system `name` if its values cannot be
/// enumerated.
Lowered<SystemSurvey> surveySystem(ProgramSystem system, const std::string &name, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H
