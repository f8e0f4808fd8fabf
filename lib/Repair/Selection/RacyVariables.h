//===- RacyVariables.h - The shared variables that have data races --------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RACYVARIABLES_H
#define TENON_LIB_REPAIR_SELECTION_RACYVARIABLES_H

#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon {

struct RacyVariables {
  std::set<std::string> names;
  bool isComplete = true; ///< Otherwise more variables may have races.
};

/// Searches the system that `racefree` is checked on (Lower/RaceSystem.h), and goes on after each race. It adds to
/// `work`, in the units of StateSpace::work, and ends after WholeSystemWork.
RacyVariables racyVariablesOf(llvm::StringRef system, Lowering &lowering, uint64_t &work);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RACYVARIABLES_H
