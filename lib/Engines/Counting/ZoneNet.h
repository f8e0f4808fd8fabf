//===- ZoneNet.h - A network over zones of states -------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_ZONENET_H
#define TENON_LIB_ENGINES_COUNTING_ZONENET_H

#include "Counters.h"

#include "tenon/Core/Lts/Network.h"

#include <set>

namespace tenon::counting {

/// The number of a zone. The zones of all leaves are numbered consecutively, leaf by leaf.
using ZoneId = uint32_t;

/// An abstraction of a network in which similar states of a leaf (one LTS) are merged into a *zone*. A counter from 0
/// to 1000 has three zones: empty, full, and everything in between. Each run of the network is a run over zones.
struct ZoneNet {
  struct Range {
    int32_t least = INT32_MAX, greatest = INT32_MIN;
  };
  struct Zone {
    uint32_t leaf = 0;
    RestRule::Standing standing = RestRule::Busy;
    std::vector<Range> ranges; ///< The range of each of the leaf's counters in this zone.
  };
  struct Leaf {
    ZoneId firstZone = 0, endZone = 0;
    uint32_t firstRole = 0, endRole = 0; ///< The leaf's roles: one for each action, in order.
    std::vector<ZoneId> zoneOf;
    std::vector<Counter> counters;
    /// True if the flow into and out of each zone is counted. Otherwise the leaf has one counter, and its zones are
    /// disjoint ranges of that counter, in ascending order.
    bool hasFlowEquations = true;
  };
  /// The transitions of one leaf in one rule.
  struct Role {
    uint32_t leaf = 0, rule = 0;
    std::set<std::pair<ZoneId, ZoneId>> moves = {}; ///< The (source, target) pairs, except for moves to ERROR.
    std::vector<ZoneId> offeringZones = {},
                        failingZones = {}; ///< The sorted zones with a transition, and with one to ERROR.
  };

  RestRule rest;
  std::vector<Leaf> leaves = {};
  std::vector<Zone> zones = {};
  std::vector<Role> roles = {};
  /// The roles of each rule. A rule is a label, or the silent steps of one leaf.
  std::vector<std::vector<uint32_t>> rules = {};
  uint64_t size = 0;     ///< The number of zones, ranges and moves.
  bool isCoarse = false; ///< True if a leaf with flow has several states in one zone.
};

struct ZoneOptions {
  StateId maxExactStates; ///< A leaf with flow and at most this many states gets a zone for each state.
  uint64_t maxSize;
};

/// Builds the ZoneNet of a network. Returns nullopt if it would be too large, or the meter stops.
std::optional<ZoneNet> divideIntoZones(const Network &network, ZoneOptions options, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_ZONENET_H
