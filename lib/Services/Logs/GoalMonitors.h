//===- GoalMonitors.h - Invariants and properties along a log -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_GOALMONITORS_H
#define TENON_LIB_SERVICES_LOGS_GOALMONITORS_H

#include "Stepper.h"

namespace tenon::logs {

/// Runs the monitor automata of the goals (the `watchers`) alongside the system. Each monitor has a slot in the state
/// vector, which holds the ID of the set of locations that it can be in. Once monitor `i` is violated, the slots of all
/// monitors hold `~i`.
class GoalMonitors {
public:
  GoalMonitors(Stepper &machine, llvm::ArrayRef<Watcher> all)
      : stepper(machine), watchers(all), firstMonitorSlot(machine.rules.slots.size()) {}

  bool areStartedIn(const Row &row) const { return watchers.empty() || row[firstMonitorSlot] != Unspecified; }
  /// Initializes the monitors' slots in this state. No slot that a monitor reads may be `Unspecified`.
  void startIn(Row &row);
  void advance(const Row &before, const Move &move);
  /// Returns the monitor that the path to this state has violated, or null.
  const Watcher *violatedWatcher(const Row &row) const {
    return !watchers.empty() && row[firstMonitorSlot] < 0 && row[firstMonitorSlot] != Unspecified
               ? &watchers[~row[firstMonitorSlot]]
               : nullptr;
  }

private:
  bool violatesStepInvariant(const Program &monitor, const Row &before, const Row &after);
  void applyConstraints(size_t watcher, Place locations, Row &row);

  Stepper &stepper;
  llvm::ArrayRef<Watcher> watchers;
  unsigned firstMonitorSlot;
  std::vector<Place> locationSets;
  std::map<Place, int64_t> idOfLocationSet;
  std::vector<ProgramVariable> newAndOldVariables;
  std::unique_ptr<RowEvaluator> stepInvariantEvaluator; ///< Evaluates terms over `newAndOldVariables`. Created when an
                                                        ///< invariant first uses `old`.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_GOALMONITORS_H
