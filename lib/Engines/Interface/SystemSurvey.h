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
};

/// The most states that are listed for the interface of a thread.
uint64_t stateLimitOfThreads(const Budget &budget);

/// Visits each state of a system up to its violations, in time linear in the transitions. The system must have no
/// choices. It fails with Limit::States and a sentence about the system `name` if the states cannot be listed.
Lowered<SystemSurvey> surveySystem(ProgramSystem system, const std::string &name, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMSURVEY_H
