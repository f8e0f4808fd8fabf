//===- EventOrder.cpp - Which events come before which --------------------===//

#include "EventOrder.h"

#include <numeric>

using namespace llvm;

namespace tenon::logs {

static constexpr const char *MixedClocks = "either all events have a clock, or none";

EventOrder::EventOrder(std::vector<Event> sequence) : chains(1) {
  for (Event &event : sequence)
    append(0, std::move(event));
}

/// The positions of the keys, in their order.
static std::vector<size_t> sortedBy(ArrayRef<long double> keys) {
  std::vector<size_t> positions(keys.size());
  std::iota(positions.begin(), positions.end(), 0);
  llvm::sort(positions, [&](size_t a, size_t b) { return std::pair(keys[a], a) < std::pair(keys[b], b); });
  return positions;
}

EventOrder::EventOrder(ArrayRef<LogSource> sources, EventParser &parser, LogResult &result) : chains(sources.size()) {
  constexpr uint64_t Preview = 1024; // These events show which variables the log looks at.
  std::vector<Event> events;
  std::vector<long double> progress;
  for (auto [number, source] : enumerate(sources)) {
    reader.emplace(source, parser, result);
    while (std::optional<Event> event = reader->next()) {
      if (sources.size() == 1 && events.empty() && !event->clock) {
        append(0, std::move(*event));
        at(0, Preview);
        return;
      }
      if (!events.empty() && event->clock.has_value() != events.front().clock.has_value())
        reader->fail(MixedClocks);
      events.emplace_back(std::move(*event)).source = number;
    }
    for (size_t i = 0, own = events.size() - progress.size(); i < own; ++i)
      progress.push_back(static_cast<long double>(i) / own);
  }
  reader.reset();
  if (result.error || events.empty())
    return;
  if (events.front().clock)
    orderByClocks(std::move(events));
  else
    for (size_t position : sortedBy(progress))
      append(events[position].source, events[position]);
}

void EventOrder::append(size_t chain, Event event) {
  for (auto [slot, value] : event.state) {
    observed.resize(std::max(observed.size(), slot + 1));
    observedCount += !observed[slot];
    observed.set(slot);
  }
  event.rank = count++;
  chains[chain].push_back(std::move(event));
}

void EventOrder::readOne() {
  std::optional<Event> event = reader->next();
  if (event && !event->clock)
    return append(0, std::move(*event));
  if (event)
    reader->fail(MixedClocks);
  reader.reset();
}

void EventOrder::forgetBefore(uint64_t rank) {
  for (; chains.size() == 1 && forgotten < rank; ++forgotten)
    chains.front().pop_front();
}

static bool happensBefore(const Event &a, const Event &b) {
  return a.clock != b.clock && std::equal(a.clock->begin(), a.clock->end(), b.clock->begin(), std::less_equal<>());
}

/// Any division into chains is right. The search does best if each has the events of one component.
void EventOrder::orderByClocks(std::vector<Event> events) {
  size_t nodes = 0;
  std::vector<long double> sums;
  for (const Event &event : events) {
    nodes = std::max(nodes, event.clock->size());
    sums.push_back(std::accumulate(event.clock->begin(), event.clock->end(), 0.0L));
  }
  chains.clear();
  for (size_t position : sortedBy(sums)) {
    Event &event = events[position];
    event.clock->resize(nodes);
    size_t home = chains.size();
    for (auto [number, chain] : enumerate(chains)) {
      auto later = partition_point(chain, [&](const Event &other) { return happensBefore(other, event); });
      event.needs.push_back(later - chain.begin());
      const EventKind &last = *chain.back().kind;
      if (later == chain.end() && last.who == event.kind->who &&
          (!last.who.empty() || last.leaders == event.kind->leaders))
        home = number;
    }
    chains.resize(std::max(chains.size(), home + 1));
    append(home, std::move(event));
  }
}

} // namespace tenon::logs
