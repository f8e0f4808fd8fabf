//===- RunEvents.cpp - The events by which runs are compared --------------===//

#include "tenon/Repair/Judge/RunEvents.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

EventId RunEvents::add(RunEvent event) {
  auto [entry, isAdded] = eventIdByKey.try_emplace({event.kind, event.threads, event.name});
  if (isAdded) {
    entry->second = labels->intern("e." + std::to_string(eventIdByKey.size()));
    events.resize(std::max<size_t>(events.size(), entry->second + size_t(1)));
    events[entry->second] = std::move(event);
  }
  return entry->second;
}

ThreadSet RunEvents::threadBitOf(StringRef key, StringRef shownName) {
  auto [entry, isNew] = threadIndexByKey.try_emplace(key, threadNames.size());
  if (isNew)
    threadNames.emplace_back(shownName);
  return ThreadSet(1) << std::min<size_t>(entry->second, 63);
}

std::string RunEvents::describeThreads(ThreadSet threads) const {
  std::string text;
  for (ThreadSet rest = threads; rest != 0; rest &= rest - 1) {
    if (!text.empty())
      text += has_single_bit(rest) ? " and " : ", ";
    text += threadNames[countr_zero(rest)];
  }
  return text;
}

std::string RunEvents::describe(ArrayRef<EventId> run) const {
  constexpr size_t ShownFirstEvents = 4, ShownLastEvents = 10;
  SmallVector<const RunEvent *> shown;
  for (EventId id : run)
    if (!events[id].displayText.empty())
      shown.push_back(&events[id]);
  std::string text;
  ThreadSet speaker = 0;
  for (auto [position, event] : enumerate(shown)) {
    if (shown.size() > ShownFirstEvents + ShownLastEvents + 1 && position >= ShownFirstEvents &&
        position < shown.size() - ShownLastEvents) {
      text += position == ShownFirstEvents ? "; ..." : "";
      speaker = 0;
      continue;
    }
    // A joint action is printed without thread names.
    ThreadSet author = has_single_bit(event->threads) ? event->threads : 0;
    bool continues = author != 0 && std::exchange(speaker, author) == author;
    if (position > 0)
      text += continues ? ", " : "; ";
    text += author != 0 && !continues ? describeThreads(author) + ": " + event->displayText : event->displayText;
    speaker = author;
  }
  return text;
}

} // namespace tenon
