//===- QuotientNet.h - A network with similar states merged ---------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_QUOTIENTNET_H
#define TENON_LIB_ENGINES_COUNTING_QUOTIENTNET_H

#include "Counters.h"

#include "tenon/Core/Lts/Network.h"

#include <set>

namespace tenon::counting {

/// The index of a state class in QuotientNet::stateClasses, which lists the classes component by component.
using StateClassId = uint32_t;

/// An abstraction of a network in which similar states of each component are merged into a *state class*. For example,
/// a counter from 0 to 1000 has three classes: empty, full, and everything in between. Each run of the network is also
/// a run of this abstraction.
struct QuotientNet {
  struct CounterRange {
    int32_t least = INT32_MAX, greatest = INT32_MIN;
  };
  struct StateClass {
    uint32_t component = 0;
    RestRule::LeafStatus endStateStatus = RestRule::Busy;
    std::vector<CounterRange> counterRanges; ///< The range of each of the component's counters in this state class.
  };
  struct ComponentQuotient {
    StateClassId firstClass = 0, endClass = 0;
    uint32_t firstParticipant = 0,
             endParticipant =
                 0; ///< The component's range in QuotientNet::participants, with one entry for each action, in order.
    std::vector<StateClassId> classOfState;
    std::vector<Counter> counters;
    /// True if the equations count how often each state class is entered and left. Otherwise the component has one
    /// counter, and its classes are disjoint ranges of that counter, in ascending order.
    bool hasFlowEquations = true;
  };
  /// The transitions with which one component takes part in one synchronization rule.
  struct RuleParticipant {
    uint32_t component = 0, rule = 0;
    std::set<std::pair<StateClassId, StateClassId>> moves =
        {}; ///< The (source, target) pairs of state classes, except for transitions to ERROR.
    std::vector<StateClassId> enablingClasses = {},
                              failingClasses = {}; ///< The sorted state classes that have one of these transitions, and
                                                   ///< those that have one to ERROR.
  };

  RestRule endStateRule;
  std::vector<ComponentQuotient> components = {};
  std::vector<StateClass> stateClasses = {};
  std::vector<RuleParticipant> participants = {};
  /// The participants of each synchronization rule. There is one rule for each label, and one for the tau steps of each
  /// component.
  std::vector<std::vector<uint32_t>> participantsOfRule = {};
  uint64_t size = 0;         ///< The total number of state classes, counter ranges and transitions.
  bool canBeRefined = false; ///< True if a component with flow equations has several states in one class.
};

struct PartitionOptions {
  StateId maxUnmergedStates; ///< A component with flow equations and at most this many states gets a separate class for
                             ///< each state.
  uint64_t maxNetSize;
};

/// Builds the QuotientNet of a network. Returns nullopt if it would be too large, or the meter stops.
std::optional<QuotientNet> buildQuotientNet(const Network &network, PartitionOptions options, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_QUOTIENTNET_H
