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
  EventOrder(llvm::ArrayRef<LogSource> sources, EventParser &parser, LogResult &result);
  explicit EventOrder(std::vector<Event> sequence);

  /// The event of a chain after so many others, or null.
  const Event *at(size_t chain, uint64_t position) {
    while (reader && position >= count)
      readOne();
    return position - forgotten < chains[chain].size() ? &chains[chain][position - forgotten] : nullptr;
  }
  /// Nobody will ask for the events before this rank any more.
  void forgetBefore(uint64_t rank);

  std::vector<std::deque<Event>> chains;
  uint64_t count = 0;       ///< The events that have been read.
  llvm::BitVector observed; ///< The slots to which they give values.
  unsigned observedCount = 0;

private:
  void readOne();
  void append(size_t chain, Event event);
  void orderByClocks(std::vector<Event> events);

  std::optional<LogReader> reader;
  uint64_t forgotten = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTORDER_H
