//===- Traps.h - Zones that are never all empty ---------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_TRAPS_H
#define TENON_LIB_ENGINES_COUNTING_TRAPS_H

#include "ZoneNet.h"

namespace tenon::counting {

/// A trap is a set of zones with an initial one, such that each rule that can take a leaf out of it has a role whose
/// moves all end in it. So some leaf is always in the trap.
class TrapFinder {
public:
  TrapFinder(const ZoneNet &net, WorkMeter &meter);

  /// Returns a sorted trap without the given zones, or nothing if there is none, which shows in linear time. The trap
  /// is minimal unless the meter stops, and that takes up to quadratic time.
  std::vector<ZoneId> findAvoiding(llvm::ArrayRef<ZoneId> occupied);

private:
  struct Arrival {
    uint32_t role;
    ZoneId source;
  };

  bool isInitial(ZoneId zone) const { return net.leaves[net.zones[zone].leaf].zoneOf[Lts::initial()] == zone; }
  void remove(ZoneId zone);
  void removeSourcesOf(uint32_t rule);
  bool shrinkToTrap();
  void restore(size_t count);

  const ZoneNet &net;
  WorkMeter &meter;
  std::vector<std::vector<Arrival>> arrivals; ///< For each zone.
  std::vector<ZoneId> removed;                ///< The zones outside the set, in the order of their removal.
  size_t followed = 0;                        ///< So many of them are accounted for in `exits` and `keepers`.
  std::vector<uint32_t> exits;                ///< For each role, the number of moves that end outside.
  std::vector<uint32_t> keepers;              ///< For each rule, the number of roles without such a move.
  std::vector<bool> isRemoved;
  std::vector<bool> isNeeded; ///< The set is known to contain no trap without this zone.
  size_t initialZones;        ///< So many are left in the set.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_TRAPS_H
