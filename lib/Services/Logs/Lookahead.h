//===- Lookahead.h - Can a thread still do its next event? ----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H
#define TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H

#include "EventOrder.h"
#include "ValidationContext.h"

#include <deque>

namespace tenon::logs {

/// Detects early that a state cannot match a later event, for logs whose events are totally ordered. Runs one component
/// alone up to its next event, and assumes that all other components cooperate. For example, a thread that has read 1
/// is ruled out at once if the log later shows that its call returns 2.
class Lookahead {
public:
  Lookahead(ValidationContext &system, EventOrder &events)
      : context(system), rules(system.rules), order(events), upcomingRanks(rules.components.size()) {}

  /// Returns the log position of the first event from `rank` on in which the component may take part, or `NoRank` if
  /// there is none within tuning::LogLookaheadEvents.
  uint64_t nextEventRankOf(uint32_t component, uint64_t rank);

  struct LookaheadResult {
    uint64_t unexplainableRank = NoRank; ///< The log position of an event that no run from the state can match.
    bool affectsNoOtherComponent =
        false; ///< True if, before that unmatchable event, the component can take no step that affects another.
  };
  /// Checks, within a bounded number of steps, whether the component can reach its next event from `state`. `rank` is
  /// the log position of the first event that `state` has not matched.
  LookaheadResult lookAhead(uint32_t component, const Row &state, uint64_t rank);
  /// Discards the data on the log positions before `rank`, which must not be requested again.
  void discardBefore(uint64_t rank) { firstRank = rank; }

private:
  /// The state of one call of lookAhead(), which searches the steps of a single component.
  struct LocalSearch {
    uint32_t component;
    const Event &event;
    unsigned stepsLeft;
    bool affectsNoOtherComponent = true;
  };

  void indexEvent(const Event &event);
  bool dependsOnlyOnLocalState(const StepRule &rule, const Row &state) const;
  bool mayReachEvent(LocalSearch &walk, const Row &state);
  bool mayReachEventBy(const StepRule &rule, LocalSearch &walk, const Row &state);
  bool mayProduceEvent(const StepRule &rule, const Event::ActionMatch &match, const Row &state);

  ValidationContext &context;
  const Rules &rules;
  EventOrder &order;
  std::vector<std::deque<uint64_t>>
      upcomingRanks; ///< For each component, the log positions of its events before `firstUnindexedRank`.
  uint64_t firstRank = 0, firstUnindexedRank = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H
