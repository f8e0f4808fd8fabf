//===- Traps.cpp - Traps: sets of state classes that never empty ----------===//

#include "Traps.h"

using namespace llvm;

namespace tenon::counting {

TrapFinder::TrapFinder(const ZoneNet &net, WorkMeter &meter)
    : net(net), meter(meter), incomingMoves(net.zones.size()), exitCounts(net.roles.size()),
      isRemoved(net.zones.size()), initialZoneCount(net.leaves.size()) {
  for (uint32_t role = 0; role < net.roles.size(); ++role)
    for (auto [source, target] : net.roles[role].moves)
      incomingMoves[target].push_back({role, source});
  for (const std::vector<uint32_t> &roles : net.rules)
    closedRoleCounts.push_back(roles.size());
}

void TrapFinder::remove(ZoneId zone) {
  if (isRemoved[zone])
    return;
  isRemoved[zone] = true;
  removedZones.push_back(zone);
  initialZoneCount -= isInitial(zone);
}

void TrapFinder::removeSourcesOf(uint32_t rule) {
  for (uint32_t role : net.rules[rule]) {
    meter.count(15 * net.roles[role].moves.size());
    for (auto [source, target] : net.roles[role].moves)
      if (isRemoved[target])
        remove(source);
  }
}

/// Removes state classes from the candidate set until it is the greatest trap within it. Returns false if there is none.
bool TrapFinder::shrinkToTrap() {
  for (; processedRemovals < removedZones.size() && initialZoneCount != 0; ++processedRemovals) {
    ZoneId zone = removedZones[processedRemovals];
    if (isZoneNeeded[zone])
      return false;
    meter.count(20 + 10 * incomingMoves[zone].size());
    for (auto [role, source] : incomingMoves[zone]) {
      uint32_t rule = net.roles[role].rule;
      if (exitCounts[role]++ == 0 && --closedRoleCounts[rule] == 0)
        removeSourcesOf(rule);
      else if (closedRoleCounts[rule] == 0)
        remove(source);
    }
  }
  return initialZoneCount != 0;
}

/// Puts all removed state classes back into the candidate trap, except the first `count`.
void TrapFinder::undoRemovals(size_t count) {
  for (; processedRemovals > count; --processedRemovals)
    for (IncomingMove arrival : incomingMoves[removedZones[processedRemovals - 1]])
      if (--exitCounts[arrival.role] == 0)
        ++closedRoleCounts[net.roles[arrival.role].rule];
  for (; removedZones.size() > count; removedZones.pop_back()) {
    isRemoved[removedZones.back()] = false;
    initialZoneCount += isInitial(removedZones.back());
  }
}

std::vector<ZoneId> TrapFinder::findTrapAvoiding(ArrayRef<ZoneId> occupied) {
  undoRemovals(0);
  isZoneNeeded.assign(net.zones.size(), false);
  for (ZoneId zone : occupied)
    remove(zone);
  if (!shrinkToTrap())
    return {};
  // Minimize the trap, because a smaller one excludes more solutions.
  for (ZoneId zone = 0; zone < net.zones.size() && meter.spend(10); ++zone) {
    size_t before = removedZones.size();
    remove(zone);
    if (!shrinkToTrap()) {
      undoRemovals(before);
      isZoneNeeded[zone] = true;
    }
  }
  std::vector<ZoneId> trap;
  for (ZoneId zone = 0; zone < net.zones.size(); ++zone)
    if (!isRemoved[zone])
      trap.push_back(zone);
  return trap;
}

} // namespace tenon::counting
