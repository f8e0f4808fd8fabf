//===- tenon/Lower/Processes/StateNames.h - The source names of states ----===//
//
// The states of a transition system are numbers. Their names are computed on demand, by expanding the process again, so
// that checks and repairs do not pay for them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROCESSES_STATENAMES_H
#define TENON_LOWER_PROCESSES_STATENAMES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The place in the source that defines a state of a process.
struct SourceState {
  std::string name;             ///< The name from namesOfStates().
  std::string localProcessName; ///< The local process whose definition contains the state.
  llvm::SMRange range;          ///< The range of the state's first action, or else of its local process.
  struct OutgoingAction {
    LabelId label = LabelTable::Tau; ///< The label after the process's own relabeling and hiding.
    llvm::SMRange range;
  };
  std::vector<OutgoingAction> outgoingActions =
      {}; ///< The state's actions, except those of a process that runs in sequence.
};

/// Describes the states of the process instance whose LTS has this name and `count` states. The result is empty for an
/// LTS that was composed, minimized or imported.
std::vector<SourceState> sourceStatesOf(llvm::StringRef instance, size_t count, Lowering &lowering);

/// Returns the statement at a source range on one line, with the middle elided if it is long.
std::string shortSourceText(llvm::SMRange range);

/// Returns the user-visible text of a transition. An assignment, `assert` or `assume` is quoted from the source. Any
/// other transition keeps the text `described`, which comes from describeAction().
std::string transitionText(const ProgramTransition &transition, const std::string &described);

/// Names the states of a process that `lowering` has made, even if it was relabelled. A state's name is its local
/// process (`INSIDE[2]`), STOP, END, or its number if it lies within a sequence of actions. The result is empty for an
/// LTS that was composed, minimized or imported.
std::vector<std::string> namesOfStates(const Lts &lts, Lowering &lowering);

/// Returns names for the locations of the system's program `number`, as namesOfStates() does for states. The result is
/// empty for a component, whose locations already have names.
std::vector<std::string> namesOfLocations(const ProgramSystem &system, size_t number, const SystemModel &model,
                                          Lowering &lowering);

/// Returns true if the LTS instantiates a definition that is marked `property`.
bool isDeclaredProperty(const Lts &lts, const Model &model);
bool isDeclaredProperty(llvm::StringRef instance, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_PROCESSES_STATENAMES_H
