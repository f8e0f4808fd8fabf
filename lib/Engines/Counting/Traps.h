//===- Traps.h - Traps: sets of zones that always stay occupied -----------===//

#ifndef TENON_LIB_ENGINES_COUNTING_TRAPS_H
#define TENON_LIB_ENGINES_COUNTING_TRAPS_H

#include "ZoneNet.h"

namespace tenon::counting {

/// Finds traps. A trap is a set of zones that contains an initial one, such that each rule that can take a leaf out of
/// the set has a role whose moves all end in the set. So some leaf is always in the trap.
class TrapFinder {
public:
  TrapFinder(const ZoneNet &net, WorkMeter &meter);

  /// Returns a sorted trap that avoids the `occupied` zones, or an empty list if there is none, which takes linear time
  /// to find out. The trap is minimal unless the meter stops; minimizing takes up to quadratic time.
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
  std::vector<std::vector<IncomingMove>> incomingMoves; ///< The moves into each zone.
  std::vector<ZoneId> removedZones;                     ///< The zones outside the set, in the order of their removal.
  size_t processedRemovals = 0;           ///< The number of `removedZones` zones that the two counts below reflect.
  std::vector<uint32_t> exitCounts;       ///< For each role, the number of its moves that end outside the set.
  std::vector<uint32_t> closedRoleCounts; ///< For each rule, the number of roles whose moves all end inside.
  std::vector<bool> isRemoved;
  std::vector<bool> isZoneNeeded; ///< For each zone, true if the set is known to contain no trap without it.
  size_t initialZoneCount;        ///< The number of initial zones left in the set.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_TRAPS_H
