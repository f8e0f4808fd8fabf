//===- RunEvents.cpp - What is compared of a run --------------------------===//

#include "RunEvents.h"

#include "tenon/Repair/Selection/Behavior.h"

using namespace llvm;

namespace tenon {

EventId RunEvents::add(RunEvent event) {
  auto [entry, isAdded] = numbers.try_emplace({event.kind, event.threads, event.name});
  if (isAdded) {
    entry->second = labels->intern("e." + std::to_string(numbers.size()));
    events.resize(std::max<size_t>(events.size(), entry->second + size_t(1)));
    events[entry->second] = std::move(event);
  } else if (isOfFaulty) {
    events[entry->second].isFence |= event.isFence;
  }
  return entry->second;
}

EventId RunEvents::byAnyone(EventId id) {
  RunEvent event = events[id];
  event.threads = 0;
  return add(std::move(event));
}

uint64_t RunEvents::bitOf(StringRef thread) {
  return uint64_t(1) << std::min<size_t>(threads.try_emplace(thread, threads.size()).first->second, 63);
}

bool RunEvents::isNew(RunEvent::Kind kind, StringRef name) {
  if (isOfFaulty)
    oldNames[kind].insert(name);
  return !oldNames[kind].contains(name);
}

bool RunEvents::commute(EventId one, EventId other) const {
  using enum RunEvent::Kind;
  const RunEvent &a = events[one], &b = events[other];
  if (a.kind == End || b.kind == End || (a.kind <= Receipt && b.kind <= Receipt))
    return false;
  if ((a.threads & b.threads) != 0 && (a.isFence || b.isFence))
    return false;
  return a.subject.empty() || a.subject != b.subject;
}

std::string RunEvents::describe(ArrayRef<EventId> run) const {
  std::vector<StringRef> texts;
  for (EventId id : run)
    texts.emplace_back(events[id].text);
  return describeSteps(std::move(texts));
}

} // namespace tenon
