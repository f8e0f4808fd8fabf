//===- Traps.h - Traps: sets of state classes that never empty ------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_TRAPS_H
#define TENON_LIB_ENGINES_COUNTING_TRAPS_H

#include "ZoneNet.h"

namespace tenon::counting {

/// Finds traps, as in Petri nets. A trap is a set of state classes in which some component always is. It contains an initial class, and each synchronization rule that can move a component out of the set has a participant whose transitions all end in the set.
class TrapFinder {
public:
  TrapFinder(const ZoneNet &net, WorkMeter &meter);

  /// Returns a sorted trap that contains none of the `occupied` state classes, or an empty list if there is none. Deciding that takes linear time. Minimizing the trap takes up to quadratic time, and is cut short if the meter stops.
  std::vector<ZoneId> findTrapAvoiding(llvm::ArrayRef<ZoneId> occupied);

private:
  struct IncomingMove {
    uint32_t role;
    ZoneId source;
  };

  bool isInitial(ZoneId zone) const { return net.leaves[net.zones[zone].leaf].zoneOf[Lts::initial()] == zone; }
  void remove(ZoneId zone);
  void removeSourcesOf(uint32_t rule);
  bool shrinkToTrap();
  void undoRemovals(size_t count);

  const ZoneNet &net;
  WorkMeter &meter;
  std::vector<std::vector<IncomingMove>> incomingMoves; ///< The transitions into each state class.
  std::vector<ZoneId> removedZones; ///< The state classes that have been removed from the candidate trap, in order.
  size_t processedRemovals = 0; ///< The number of `removedClasses` that `exitCounts` and `nonExitingCounts` already account for.
  std::vector<uint32_t> exitCounts; ///< For each participant of a rule, the number of its transitions that end outside the candidate trap.
  std::vector<uint32_t> closedRoleCounts; ///< For each rule, the number of participants whose transitions all end in the candidate trap.
  std::vector<bool> isRemoved;
  std::vector<bool> isZoneNeeded; ///< For each state class, true if removing it from the candidate is known to leave no trap.
  size_t initialZoneCount; ///< The number of initial state classes left in the candidate trap.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_TRAPS_H
