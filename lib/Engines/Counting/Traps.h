//===- Traps.h - Traps: sets of state classes that never empty ------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_TRAPS_H
#define TENON_LIB_ENGINES_COUNTING_TRAPS_H

#include "QuotientNet.h"

namespace tenon::counting {

/// Finds traps, as in Petri nets. A trap is a set of state classes in which some component always is. It contains an
/// initial class, and each synchronization rule that can move a component out of the set has a participant whose
/// transitions all end in the set.
class TrapFinder {
public:
  TrapFinder(const QuotientNet &net, WorkMeter &meter);

  /// Returns a sorted trap that contains none of the `occupied` state classes, or an empty list if there is none.
  /// Deciding that takes linear time. Minimizing the trap takes up to quadratic time, and is cut short if the meter
  /// stops.
  std::vector<StateClassId> findTrapAvoiding(llvm::ArrayRef<StateClassId> occupied);

private:
  struct IncomingMove {
    uint32_t participant;
    StateClassId source;
  };

  bool isInitial(StateClassId stateClass) const {
    return net.components[net.stateClasses[stateClass].component].classOfState[Lts::initial()] == stateClass;
  }
  void removeFromCandidate(StateClassId stateClass);
  void removeSourcesOfExits(uint32_t rule);
  bool shrinkToTrap();
  void undoRemovals(size_t count);

  const QuotientNet &net;
  WorkMeter &meter;
  std::vector<std::vector<IncomingMove>> incomingMoves; ///< The transitions into each state class.
  std::vector<StateClassId>
      removedClasses; ///< The state classes that have been removed from the candidate trap, in order.
  size_t processedRemovalCount =
      0; ///< The number of `removedClasses` that `exitCounts` and `nonExitingCounts` already account for.
  std::vector<uint32_t> exitCounts; ///< For each participant of a rule, the number of its transitions that end outside
                                    ///< the candidate trap.
  std::vector<uint32_t>
      nonExitingCounts; ///< For each rule, the number of participants whose transitions all end in the candidate trap.
  std::vector<bool> isClassRemoved;
  std::vector<bool>
      isClassNeeded;        ///< For each state class, true if removing it from the candidate is known to leave no trap.
  size_t initialClassCount; ///< The number of initial state classes left in the candidate trap.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_TRAPS_H
