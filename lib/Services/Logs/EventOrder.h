//===- EventOrder.h - The partial order of a log's events -----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTORDER_H
#define TENON_LIB_SERVICES_LOGS_EVENTORDER_H

#include "LogReader.h"

#include <deque>

namespace tenon::logs {

/// The partial order of a log's events, stored as totally ordered sequences (*chains*). A single file without vector
/// clocks is one chain, which is read lazily.
class EventOrder {
public:
  /// Reads the events from `log`. Timestamps order events of different files only if they differ by more than `skew`.
  EventOrder(LogReader &log, LogTime skew);
  /// In `events`, those from one log file must be adjacent and in file order.
  explicit EventOrder(std::vector<Event> events, const Timeline &timeline = {}, LogTime skew = {}) {
    buildChains(std::move(events), timeline, skew);
  }

  /// Returns the event at this position of a chain, or null.
  const Event *at(size_t chain, uint64_t position) {
    while (reader && position >= eventCount)
      readNextEvent(/*mayWait=*/true);
    return position - discardedCount < chains[chain].size() ? &chains[chain][position - discardedCount] : nullptr;
  }
  /// Like at() for the first chain, but returns null instead of waiting for a pipe.
  const Event *peek(uint64_t position);
  /// Returns true if more events may come from a pipe.
  bool isReadingPipe() const { return reader && reader->hasPipe(); }
  /// Treats the events read so far as the whole log.
  void stopReading() { reader = nullptr; }
  /// Discards the events whose Event::rank is less than `rank`. They must not be requested again.
  void discardBefore(uint64_t rank);

  std::vector<std::deque<Event>> chains;
  uint64_t eventCount = 0;       ///< The number of events read so far.
  llvm::BitVector observedSlots; ///< The positions in the state vector for which some event has logged a value.
  unsigned observedSlotCount = 0;

private:
  bool readNextEvent(bool mayWait);
  void append(size_t chain, Event event);
  void buildChains(std::vector<Event> events, const Timeline &timeline, LogTime skew);
  void orderByTimes(std::vector<std::vector<Event>> files, LogTime skew);
  void orderByClocks(std::vector<Event> events);

  LogReader *reader = nullptr;
  uint64_t discardedCount = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTORDER_H
