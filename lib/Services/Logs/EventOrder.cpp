//===- EventOrder.cpp - The partial order of a log's events ---------------===//

#include "EventOrder.h"

#include "tenon/Support/Tuning.h"

#include <numeric>

using namespace llvm;

namespace tenon::logs {

/// Returns the indices of the keys, sorted by key.
static std::vector<size_t> indicesSortedByKey(ArrayRef<long double> keys) {
  std::vector<size_t> positions(keys.size());
  std::iota(positions.begin(), positions.end(), 0);
  llvm::sort(positions, [&](size_t a, size_t b) { return std::pair(keys[a], a) < std::pair(keys[b], b); });
  return positions;
}

EventOrder::EventOrder(LogReader &log, LogTime skew) : chains(1) {
  std::vector<Event> events;
  while (std::optional<Event> event = log.next()) {
    if (log.sources.size() == 1 && !event->vectorClock) {
      reader = &log;
      append(0, std::move(*event));
      if (!log.hasPipe())
        at(0, tuning::LogEventsReadInAdvance);
      return;
    }
    events.push_back(std::move(*event));
  }
  if (!log.hasFailed())
    buildChains(std::move(events), log.timeline, skew);
}

void EventOrder::buildChains(std::vector<Event> events, const Timeline &timeline, LogTime skew) {
  if (!events.empty() && events.front().vectorClock)
    return orderByClocks(std::move(events));
  if (events.empty() || events.front().sourceIndex == events.back().sourceIndex) {
    chains.resize(1);
    for (Event &event : events)
      append(0, std::move(event));
    return;
  }
  std::vector<std::vector<Event>> files;
  for (Event &event : std::exchange(events, {})) {
    if (files.empty() || files.back().back().sourceIndex != event.sourceIndex)
      files.emplace_back();
    if (event.time)
      event.time->time = timeline.toCommonScale(event.time->time);
    files.back().push_back(std::move(event));
  }
  chains.resize(files.size());
  if (files.front().front().time)
    return orderByTimes(std::move(files), skew);
  std::vector<long double> progress;
  std::vector<size_t> homes;
  for (auto [chain, file] : enumerate(files))
    for (size_t i = 0; i < file.size(); ++i) {
      progress.push_back(static_cast<long double>(i) / file.size());
      homes.push_back(chain);
    }
  for (size_t position : indicesSortedByKey(progress))
    append(homes[position], std::move(files[homes[position]][chains[homes[position]].size()]));
}

/// Makes each file a chain, and orders events of different files by their timestamps. These may decrease within a file.
/// So each event gets a time interval that cannot contradict the line order: from the least timestamp at or after its
/// line to the greatest at or before it.
void EventOrder::orderByTimes(std::vector<std::vector<Event>> files, LogTime skew) {
  std::vector<std::vector<LogTime>> latest(files.size());
  std::vector<std::pair<LogTime, size_t>> sequence;
  for (auto [chain, file, times] : enumerate(files, latest))
    for (const Event &event : file) {
      times.push_back(times.empty() ? event.time->time : std::max(times.back(), event.time->time));
      sequence.emplace_back(times.back(), chain);
    }
  for (std::vector<Event> &file : files) {
    LogTime earliest = file.back().time->time;
    for (Event &event : reverse(file)) {
      earliest = std::min(earliest, event.time->time);
      for (const std::vector<LogTime> &times : latest)
        event.predecessorCounts.push_back(partition_point(times, [&](LogTime time) { return time + skew < earliest; }) -
                                          times.begin());
    }
  }
  llvm::sort(sequence);
  for (auto [time, chain] : sequence)
    append(chain, std::move(files[chain][chains[chain].size()]));
}

void EventOrder::append(size_t chain, Event event) {
  for (auto [slot, value] : event.loggedState) {
    observedSlots.resize(std::max(observedSlots.size(), slot + 1));
    observedSlotCount += !observedSlots[slot];
    observedSlots.set(slot);
  }
  event.rank = eventCount++;
  chains[chain].push_back(std::move(event));
}

bool EventOrder::readNextEvent(bool mayWait) {
  std::optional<Event> event = reader->next(mayWait);
  if (event)
    append(0, std::move(*event));
  else if (reader->isAtEnd())
    reader = nullptr;
  return event.has_value();
}

const Event *EventOrder::peek(uint64_t position) {
  while (reader && position >= eventCount)
    if (!readNextEvent(/*mayWait=*/false))
      return nullptr;
  return at(0, position);
}

void EventOrder::discardBefore(uint64_t rank) {
  for (; chains.size() == 1 && discardedCount < rank; ++discardedCount)
    chains.front().pop_front();
}

static bool happensBefore(const Event &a, const Event &b) {
  return a.vectorClock != b.vectorClock &&
         std::equal(a.vectorClock->begin(), a.vectorClock->end(), b.vectorClock->begin(), std::less_equal<>());
}

/// Partitions the events into chains that their vector clocks order totally. Any such partition is correct, but the
/// search is fastest if each chain holds the events of one component.
void EventOrder::orderByClocks(std::vector<Event> events) {
  size_t nodes = 0;
  std::vector<long double> sums;
  for (const Event &event : events) {
    nodes = std::max(nodes, event.vectorClock->size());
    sums.push_back(std::accumulate(event.vectorClock->begin(), event.vectorClock->end(), 0.0L));
  }
  chains.clear();
  for (size_t position : indicesSortedByKey(sums)) {
    Event &event = events[position];
    event.vectorClock->resize(nodes);
    size_t home = chains.size();
    for (auto [number, chain] : enumerate(chains)) {
      auto later = partition_point(chain, [&](const Event &other) { return happensBefore(other, event); });
      event.predecessorCounts.push_back(later - chain.begin());
      const EventKind &last = *chain.back().kind;
      if (later == chain.end() && last.who == event.kind->who &&
          (!last.who.empty() || last.leadingComponents == event.kind->leadingComponents))
        home = number;
    }
    chains.resize(std::max(chains.size(), home + 1));
    append(home, std::move(event));
  }
}

} // namespace tenon::logs
