//===- Traps.cpp - Traps: sets of zones that always stay occupied ---------===//

#include "Traps.h"

using namespace llvm;

namespace tenon::counting {

TrapFinder::TrapFinder(const ZoneNet &net, WorkMeter &meter)
    : net(net), meter(meter), arrivals(net.zones.size()), exits(net.roles.size()), isRemoved(net.zones.size()),
      initialZones(net.leaves.size()) {
  for (uint32_t role = 0; role < net.roles.size(); ++role)
    for (auto [source, target] : net.roles[role].moves)
      arrivals[target].push_back({role, source});
  for (const std::vector<uint32_t> &roles : net.rules)
    closedRoleCounts.push_back(roles.size());
}

void TrapFinder::remove(ZoneId zone) {
  if (isRemoved[zone])
    return;
  isRemoved[zone] = true;
  removed.push_back(zone);
  initialZones -= isInitial(zone);
}

void TrapFinder::removeSourcesOf(uint32_t rule) {
  for (uint32_t role : net.rules[rule]) {
    meter.count(15 * net.roles[role].moves.size());
    for (auto [source, target] : net.roles[role].moves)
      if (isRemoved[target])
        remove(source);
  }
}

/// Shrinks the set to the greatest trap that it contains. Returns false if there is none.
bool TrapFinder::shrinkToTrap() {
  for (; followed < removed.size() && initialZones != 0; ++followed) {
    ZoneId zone = removed[followed];
    if (isNeeded[zone])
      return false;
    meter.count(20 + 10 * arrivals[zone].size());
    for (auto [role, source] : arrivals[zone]) {
      uint32_t rule = net.roles[role].rule;
      if (exits[role]++ == 0 && --closedRoleCounts[rule] == 0)
        removeSourcesOf(rule);
      else if (closedRoleCounts[rule] == 0)
        remove(source);
    }
  }
  return initialZones != 0;
}

/// Undoes all removals of zones except the first `count`.
void TrapFinder::restore(size_t count) {
  for (; followed > count; --followed)
    for (Arrival arrival : arrivals[removed[followed - 1]])
      if (--exits[arrival.role] == 0)
        ++closedRoleCounts[net.roles[arrival.role].rule];
  for (; removed.size() > count; removed.pop_back()) {
    isRemoved[removed.back()] = false;
    initialZones += isInitial(removed.back());
  }
}

std::vector<ZoneId> TrapFinder::findAvoiding(ArrayRef<ZoneId> occupied) {
  restore(0);
  isNeeded.assign(net.zones.size(), false);
  for (ZoneId zone : occupied)
    remove(zone);
  if (!shrinkToTrap())
    return {};
  // Minimize the trap, because a smaller one excludes more solutions.
  for (ZoneId zone = 0; zone < net.zones.size() && meter.spend(10); ++zone) {
    size_t before = removed.size();
    remove(zone);
    if (!shrinkToTrap()) {
      restore(before);
      isNeeded[zone] = true;
    }
  }
  std::vector<ZoneId> trap;
  for (ZoneId zone = 0; zone < net.zones.size(); ++zone)
    if (!isRemoved[zone])
      trap.push_back(zone);
  return trap;
}

} // namespace tenon::counting
