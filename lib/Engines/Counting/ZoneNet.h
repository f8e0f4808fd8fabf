//===- ZoneNet.h - A network with similar states merged -------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_ZONENET_H
#define TENON_LIB_ENGINES_COUNTING_ZONENET_H

#include "Counters.h"

#include "tenon/Core/Lts/Network.h"

#include <set>

namespace tenon::counting {

/// The index of a state class in QuotientNet::stateClasses, which lists the classes component by component.
using ZoneId = uint32_t;

/// An abstraction of a network in which similar states of each component are merged into a *state class*. For example, a counter from 0 to 1000 has three classes: empty, full, and everything in between. Each run of the network is also a run of this abstraction.
struct ZoneNet {
  struct Range {
    int32_t least = INT32_MAX, greatest = INT32_MIN;
  };
  struct Zone {
    uint32_t leaf = 0;
    RestRule::Standing standing = RestRule::Busy;
    std::vector<Range> ranges; ///< The range of each of the component's counters in this state class.
  };
  struct Leaf {
    ZoneId firstZone = 0, endZone = 0;
    uint32_t firstRole = 0, endRole = 0; ///< The component's range in QuotientNet::participants, with one entry for each action, in order.
    std::vector<ZoneId> zoneOf;
    std::vector<Counter> counters;
    /// True if the equations count how often each state class is entered and left. Otherwise the component has one counter, and its classes are disjoint ranges of that counter, in ascending order.
    bool hasFlowEquations = true;
  };
  /// The transitions with which one component takes part in one synchronization rule.
  struct Role {
    uint32_t leaf = 0, rule = 0;
    std::set<std::pair<ZoneId, ZoneId>> moves = {}; ///< The (source, target) pairs of state classes, except for transitions to ERROR.
    std::vector<ZoneId> offeringZones = {},
                        failingZones = {}; ///< The sorted state classes that have one of these transitions, and those that have one to ERROR.
  };

  RestRule rest;
  std::vector<Leaf> leaves = {};
  std::vector<Zone> zones = {};
  std::vector<Role> roles = {};
  /// The participants of each synchronization rule. There is one rule for each label, and one for the tau steps of each component.
  std::vector<std::vector<uint32_t>> rules = {};
  uint64_t size = 0; ///< The total number of state classes, counter ranges and transitions.
  bool isCoarse = false; ///< True if a component with flow equations has several states in one class.
};

struct ZoneOptions {
  StateId maxExactStates; ///< A component with flow equations and at most this many states gets a separate class for each state.
  uint64_t maxSize;
};

/// Builds the QuotientNet of a network. Returns nullopt if it would be too large, or the meter stops.
std::optional<ZoneNet> divideIntoZones(const Network &network, ZoneOptions options, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_ZONENET_H
