//===- ZoneNet.h - A network over zones of states -------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_ZONENET_H
#define TENON_LIB_ENGINES_COUNTING_ZONENET_H

#include "Counters.h"

#include "tenon/Core/Lts/Network.h"

#include <set>

namespace tenon::counting {

/// The zones of all leaves are numbered together, leaf by leaf.
using ZoneId = uint32_t;

/// A network in which states that behave alike are one zone. A counter from 0 to 1000 has three: empty, full, and all
/// that lies between. Each run of the network is a run over zones.
struct ZoneNet {
  struct Range {
    int32_t least = INT32_MAX, greatest = INT32_MIN;
  };
  struct Zone {
    uint32_t leaf = 0;
    RestRule::Standing standing = RestRule::Busy;
    std::vector<Range> ranges; ///< For each counter of the leaf.
  };
  struct Leaf {
    ZoneId firstZone = 0, endZone = 0;
    uint32_t firstRole = 0, endRole = 0; ///< It has a role for each action, in their order.
    std::vector<ZoneId> zoneOf;
    std::vector<Counter> counters;
    /// Otherwise it has one counter, and its zones are disjoint ranges of that, in ascending order.
    bool hasFlow = true;
  };
  /// What one leaf does in one rule.
  struct Role {
    uint32_t leaf = 0, rule = 0;
    std::set<std::pair<ZoneId, ZoneId>> moves = {};  ///< Those into ERROR are left out.
    std::vector<ZoneId> offering = {}, failing = {}; ///< Where it has a transition, and one to ERROR; sorted.
  };

  RestRule rest;
  std::vector<Leaf> leaves = {};
  std::vector<Zone> zones = {};
  std::vector<Role> roles = {};
  /// The roles of each rule, which is a label or the silent steps of one leaf.
  std::vector<std::vector<uint32_t>> rules = {};
  uint64_t size = 0;     ///< The number of zones, ranges and moves.
  bool isCoarse = false; ///< A leaf with flow has several states in one zone.
};

struct ZoneOptions {
  StateId exactStates; ///< A leaf with flow has a zone for each state, if it has no more states than this.
  uint64_t maxSize;
};

/// Returns nullopt if the net would be too large, or the meter stops.
std::optional<ZoneNet> divideIntoZones(const Network &network, ZoneOptions options, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_ZONENET_H
