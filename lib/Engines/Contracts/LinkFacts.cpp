//===- LinkFacts.cpp - Candidate invariants of the messages on a link -----===//

#include "LinkFacts.h"

using namespace llvm;

namespace tenon {

static MessageShape shapeOfMessage(LabelPath values) {
  MessageShape shape;
  append_range(shape,
               map_range(values, [](const PathPart &part) { return part.number() ? StringRef() : part.text(); }));
  return shape;
}

static bool isWithin(const MessageSpans &spans, LabelPath values) {
  auto found = spans.find(shapeOfMessage(values));
  return found != spans.end() && llvm::equal(found->second, values, [](NumberInterval span, const PathPart &part) {
           return span.has(part.number().value_or(0));
         });
}

static void widenSpans(MessageSpans &spans, LabelPath values) {
  auto [found, isNew] = spans.try_emplace(shapeOfMessage(values));
  for (auto [place, part] : enumerate(values))
    if (int64_t number = part.number().value_or(0); isNew)
      found->second.push_back({number, number});
    else
      found->second[place].add(number);
}

static std::optional<int64_t> numberAt(const LinkFact::Field &field, const LinkMessage &message) {
  return !field.place ? 1 : *field.place < message.values.size() ? message.values[*field.place].number() : std::nullopt;
}

static bool isConcerned(const LinkFact &fact, const LinkMessage &message) {
  return !fact.isDropped && (fact.kind == LinkFact::Kind::Phases || message.channel == fact.first.channel ||
                             message.channel == fact.second.channel);
}

static const LinkFact::Field &fieldFor(const LinkFact &fact, const LinkMessage &message) {
  return message.channel == fact.first.channel ? fact.first : fact.second;
}

static int64_t keptAfter(const LinkFact &fact, int64_t kept, const LinkMessage &message) {
  bool isFirst = message.channel == fact.first.channel;
  int64_t number = numberAt(fieldFor(fact, message), message).value_or(0);
  switch (fact.kind) {
  case LinkFact::Kind::Echo:
    return number;
  case LinkFact::Kind::Balance:
    return isFirst ? kept + number : kept - number;
  case LinkFact::Kind::Sequence:
    return fact.wraps && number == fact.span.high ? fact.span.low : number + 1;
  default:
    return static_cast<int64_t>(fact.positionAfter({message.channel, shapeOfMessage(message.values)}));
  }
}

LinkFacts::LinkFacts(std::vector<LinkChannel> given, BalanceLimits limits)
    : channels(std::move(given)), limits(limits) {
  using Kind = LinkFact::Kind;
  std::vector<LinkFact::Field> numbers, counted;
  facts.push_back({Kind::Phases});
  for (auto [number, channel] : enumerate(channels)) {
    if (channels.size() > 1)
      facts.push_back({Kind::Turns, {number}, {number}});
    counted.push_back({number});
    std::vector<DataType> scalars =
        channel.declared->message ? channel.declared->message->scalars : channel.declared->type.scalars();
    for (size_t place = 0; place < scalars.size(); ++place)
      numbers.push_back({number, place});
    if (limits.areWeighted && scalars.size() == 1 && scalars.front().isFinite() && scalars.front().low() >= 0)
      counted.push_back({number, 0});
  }
  for (const LinkFact::Field &first : numbers) {
    facts.push_back({Kind::Sequence, first, first});
    for (const LinkFact::Field &second : numbers)
      if (first.channel != second.channel)
        facts.push_back({Kind::Echo, first, second});
  }
  for (const LinkFact::Field &first : counted)
    for (const LinkFact::Field &second : counted)
      if (first.channel < second.channel)
        facts.push_back({Kind::Balance, first, second});
}

LinkFacts::State LinkFacts::initial() const {
  State state;
  append_range(state, map_range(facts, [](const LinkFact &fact) { return fact.start.value_or(0); }));
  return state;
}

LinkFacts::Fault LinkFacts::violationOf(const LinkFact &fact, int64_t kept, const LinkMessage &message) const {
  if (!isConcerned(fact, message))
    return Fault::None;
  const LinkFact::Field &field = fieldFor(fact, message);
  size_t resultPosition = channels[message.channel].resultPosition();
  std::optional<int64_t> number = numberAt(field, message);
  auto isKept = [&] {
    switch (fact.kind) {
    case LinkFact::Kind::Echo:
      return field == fact.first || number == kept;
    case LinkFact::Kind::Balance:
      return fact.span.has(keptAfter(fact, kept, message));
    case LinkFact::Kind::Sequence:
      return fact.start && number == kept && fact.span.has(kept);
    default:
      return kept < std::ssize(fact.next) &&
             fact.next[kept].contains({message.channel, shapeOfMessage(message.values.take_front(resultPosition))});
    }
  };
  return number && isKept() ? Fault::None : field.place >= resultPosition ? Fault::Result : Fault::Sent;
}

LinkFacts::Fault LinkFacts::step(State &state, const LinkMessage &message) const {
  const LinkChannel &channel = channels[message.channel];
  LabelPath sent = message.values.take_front(channel.resultPosition());
  bool isWrongResult = false;
  for (auto [fact, kept] : zip(facts, state)) {
    Fault fault = violationOf(fact, kept, message);
    if (fault == Fault::Sent)
      return fault;
    isWrongResult |= fault == Fault::Result;
  }
  if (!isWithin(channel.sent, sent))
    return Fault::Sent;
  if (message.hasFailed)
    return Fault::None;
  if (isWrongResult || !isWithin(channel.results, message.values.drop_front(sent.size())))
    return Fault::Result;
  for (auto [fact, kept] : zip(facts, state))
    if (isConcerned(fact, message))
      kept = keptAfter(fact, kept, message);
  return Fault::None;
}

static void weakenSequence(LinkFact &fact, int64_t expected, int64_t number) {
  if (!fact.start) {
    fact.start = number;
    fact.span = {number, number};
  } else if (expected > fact.span.high && (number == expected || number <= fact.span.low)) {
    fact.wraps = number != expected;
    fact.span.add(number);
    fact.isDropped = fact.span.size() == 1;
  } else {
    fact.isDropped = true;
  }
}

void LinkFacts::weaken(LinkFact &fact, ArrayRef<LinkMessage> run, int64_t kept) const {
  const LinkMessage &message = run.back();
  std::optional<int64_t> number = numberAt(fieldFor(fact, message), message);
  if (!number || fact.kind == LinkFact::Kind::Echo) {
    fact.isDropped = true;
  } else if (fact.kind == LinkFact::Kind::Balance) {
    fact.span.add(keptAfter(fact, kept, message));
    fact.isDropped = fact.span.size() > limits.size + 1;
  } else if (fact.kind == LinkFact::Kind::Sequence) {
    weakenSequence(fact, kept, *number);
  } else {
    if (kept == std::ssize(fact.next)) {
      const LinkMessage &last =
          *std::find_if(run.rbegin() + 1, run.rend(), [&](const LinkMessage &one) { return isConcerned(fact, one); });
      fact.events.emplace_back(last.channel, shapeOfMessage(last.values));
      fact.next.emplace_back();
    }
    fact.next[kept].emplace(message.channel,
                            shapeOfMessage(message.values.take_front(channels[message.channel].resultPosition())));
  }
}

bool LinkFacts::weakenToAllow(ArrayRef<LinkMessage> run) {
  State state = initial();
  if (run.empty() || any_of(run.drop_back(), [&](const LinkMessage &one) { return step(state, one) != Fault::None; }))
    return false;
  // Weaken only for the first fault: if the call itself is forbidden, its result is arbitrary and must not be learned.
  Fault fault = step(state, run.back());
  if (fault == Fault::None)
    return false;
  for (auto [fact, kept] : zip(facts, state))
    if (violationOf(fact, kept, run.back()) == fault)
      weaken(fact, run, kept);
  LinkChannel &channel = channels[run.back().channel];
  if (channel.sent.empty())
    channel.firstUseRank = count_if(channels, [](const LinkChannel &other) { return !other.sent.empty(); });
  LabelPath sent = run.back().values.take_front(channel.resultPosition());
  widenSpans(channel.sent, sent);
  if (fault == Fault::Result || channel.resultPosition() == SIZE_MAX)
    widenSpans(channel.results, run.back().values.drop_front(sent.size()));
  return true;
}

void LinkFacts::normalize() {
  auto rankOf = [&](const LinkFact::Field &field) {
    return std::pair(channels[field.channel].firstUseRank, field.place);
  };
  erase_if(facts, std::mem_fn(&LinkFact::isDropped));
  for (LinkFact &fact : facts)
    if (fact.kind == LinkFact::Kind::Balance && rankOf(fact.second) < rankOf(fact.first)) {
      std::swap(fact.first, fact.second);
      fact.span = {-fact.span.high, -fact.span.low};
    }
  std::ranges::stable_sort(
      facts, {}, [&](const LinkFact &fact) { return std::tuple(fact.kind, rankOf(fact.first), rankOf(fact.second)); });
}

} // namespace tenon
