//===- EventOrder.h - Which events come before which ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTORDER_H
#define TENON_LIB_SERVICES_LOGS_EVENTORDER_H

#include "LogReader.h"

#include <deque>

namespace tenon::logs {

/// The events of a log as chains, each of which is in order. One file without clocks is one chain, which is read as
/// it is needed.
class EventOrder {
public:
  /// Times order the events of different sources if they differ by more than the skew.
  EventOrder(LogReader &log, LogTime skew);
  /// The events of each source have to stand together, and in their order.
  explicit EventOrder(std::vector<Event> events, const Timeline &timeline = {}, LogTime skew = {}) {
    arrange(std::move(events), timeline, skew);
  }

  /// The event of a chain after so many others, or null.
  const Event *at(size_t chain, uint64_t position) {
    while (reader && position >= count)
      readOne(/*mayWait=*/true);
    return position - forgotten < chains[chain].size() ? &chains[chain][position - forgotten] : nullptr;
  }
  /// The same for the first chain, but it is also null if a pipe has not brought the event yet.
  const Event *peek(uint64_t position);
  /// Whether more events may come from a pipe.
  bool isLive() const { return reader && reader->hasPipe(); }
  /// Takes the events so far for the whole log.
  void stopReading() { reader = nullptr; }
  /// Nobody will ask for the events before this rank any more.
  void forgetBefore(uint64_t rank);

  std::vector<std::deque<Event>> chains;
  uint64_t count = 0;       ///< The events that have been read.
  llvm::BitVector observed; ///< The slots to which they give values.
  unsigned observedCount = 0;

private:
  bool readOne(bool mayWait);
  void append(size_t chain, Event event);
  void arrange(std::vector<Event> events, const Timeline &timeline, LogTime skew);
  void orderByTimes(std::vector<std::vector<Event>> files, LogTime skew);
  void orderByClocks(std::vector<Event> events);

  LogReader *reader = nullptr;
  uint64_t forgotten = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTORDER_H
