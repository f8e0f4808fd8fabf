//===- Lookahead.h - Can a thread still do its next event? ----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H
#define TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H

#include "EventOrder.h"
#include "Subject.h"

#include <deque>

namespace tenon::logs {

/// A lookahead for logs with one chain of events. Runs one component alone up to its next event, and assumes the best
/// of all others. So a thread that has read a value is ruled out at once if the log will show another value, and not
/// only when it returns.
class Lookahead {
public:
  Lookahead(Subject &system, EventOrder &events)
      : subject(system), rules(system.rules), order(events), upcomingRanks(rules.components.size()) {}

  /// Returns the rank of the first event from `rank` on in which the component may take part, or `NoRank` if none is
  /// near.
  uint64_t nextEventOf(uint32_t component, uint64_t rank);

  struct LookaheadResult {
    uint64_t failingRank = NoRank; ///< The rank of an event that no run from the state explains.
    bool isPrivate = false;        ///< True if the component can do nothing before then that affects another.
  };
  /// Looks ahead for a bounded number of steps. `rank` is that of the first event whose step has not been taken.
  LookaheadResult lookAhead(uint32_t component, const Row &state, uint64_t rank);
  /// Discards the data on earlier ranks, which must not be requested again.
  void discardBefore(uint64_t rank) { firstRank = rank; }

private:
  /// The search of one call of lookAhead().
  struct LocalSearch {
    uint32_t component;
    const Event &event;
    unsigned stepsLeft;
    bool isPrivate = true;
  };

  void indexEvent(const Event &event);
  bool isPredictable(const StepRule &rule, const Row &state) const;
  bool mayReachEvent(LocalSearch &walk, const Row &state);
  bool mayReachEventBy(const StepRule &rule, LocalSearch &walk, const Row &state);
  bool mayProduceEvent(const StepRule &rule, const Event::ActionMatch &way, const Row &state);

  Subject &subject;
  const Rules &rules;
  EventOrder &order;
  std::vector<std::deque<uint64_t>> upcomingRanks; ///< The ranks of each component's events before `indexedEnd`.
  uint64_t firstRank = 0, indexedEnd = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOOKAHEAD_H
