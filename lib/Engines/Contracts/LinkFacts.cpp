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

static bool areValuesInRanges(const ValueRangesByShape &spans, LabelPath values) {
  auto found = spans.find(shapeOfMessage(values));
  return found != spans.end() && llvm::equal(found->second, values, [](NumberInterval span, const PathPart &part) {
           return span.contains(part.number().value_or(0));
         });
}

static void widenValueRanges(ValueRangesByShape &spans, LabelPath values) {
  auto [found, isNew] = spans.try_emplace(shapeOfMessage(values));
  for (auto [place, part] : enumerate(values))
    if (int64_t number = part.number().value_or(0); isNew)
      found->second.push_back({number, number});
    else
      found->second[place].widenToInclude(number);
}

static std::optional<int64_t> fieldValueIn(const LinkFact::MessageField &field, const LinkMessage &message) {
  return !field.valuePosition                           ? 1
         : *field.valuePosition < message.values.size() ? message.values[*field.valuePosition].number()
                                                        : std::nullopt;
}

static bool factObservesMessage(const LinkFact &fact, const LinkMessage &message) {
  return !fact.isDropped && (fact.kind == LinkFact::Kind::OrderOnLink || message.channel == fact.firstField.channel ||
                             message.channel == fact.secondField.channel);
}

static const LinkFact::MessageField &fieldFor(const LinkFact &fact, const LinkMessage &message) {
  return message.channel == fact.firstField.channel ? fact.firstField : fact.secondField;
}

static int64_t trackedValueAfter(const LinkFact &fact, int64_t tracked, const LinkMessage &message) {
  bool isFirst = message.channel == fact.firstField.channel;
  int64_t number = fieldValueIn(fieldFor(fact, message), message).value_or(0);
  switch (fact.kind) {
  case LinkFact::Kind::RepeatsLastValue:
    return number;
  case LinkFact::Kind::Balance:
    return isFirst ? tracked + number : tracked - number;
  case LinkFact::Kind::CountsUp:
    return fact.wrapsAround && number == fact.range.high ? fact.range.low : number + 1;
  default:
    return static_cast<int64_t>(fact.allowedNextIndex({message.channel, shapeOfMessage(message.values)}));
  }
}

LinkFacts::LinkFacts(std::vector<LinkChannel> given, BalanceLimits limits)
    : channels(std::move(given)), limits(limits) {
  using Kind = LinkFact::Kind;
  std::vector<LinkFact::MessageField> numbers, counted;
  facts.push_back({Kind::OrderOnLink});
  for (auto [number, channel] : enumerate(channels)) {
    if (channels.size() > 1)
      facts.push_back({Kind::OrderOnChannel, {number}, {number}});
    counted.push_back({number});
    std::vector<DataType> scalars = channel.declaration->message ? channel.declaration->message->scalarTypes
                                                                 : channel.declaration->type.scalarTypes();
    for (size_t place = 0; place < scalars.size(); ++place)
      numbers.push_back({number, place});
    if (limits.allowsWeightedCounts && scalars.size() == 1 && scalars.front().isFinite() && scalars.front().low() >= 0)
      counted.push_back({number, 0});
  }
  for (const LinkFact::MessageField &first : numbers) {
    facts.push_back({Kind::CountsUp, first, first});
    for (const LinkFact::MessageField &second : numbers)
      if (first.channel != second.channel)
        facts.push_back({Kind::RepeatsLastValue, first, second});
  }
  for (const LinkFact::MessageField &first : counted)
    for (const LinkFact::MessageField &second : counted)
      if (first.channel < second.channel)
        facts.push_back({Kind::Balance, first, second});
}

LinkFacts::State LinkFacts::initialState() const {
  State state;
  append_range(state, map_range(facts, [](const LinkFact &fact) { return fact.start.value_or(0); }));
  return state;
}

LinkFacts::Fault LinkFacts::violationOf(const LinkFact &fact, int64_t tracked, const LinkMessage &message) const {
  if (!factObservesMessage(fact, message))
    return Fault::None;
  const LinkFact::MessageField &field = fieldFor(fact, message);
  size_t resultPosition = channels[message.channel].resultPosition();
  std::optional<int64_t> number = fieldValueIn(field, message);
  auto isKept = [&] {
    switch (fact.kind) {
    case LinkFact::Kind::RepeatsLastValue:
      return field == fact.firstField || number == tracked;
    case LinkFact::Kind::Balance:
      return fact.range.contains(trackedValueAfter(fact, tracked, message));
    case LinkFact::Kind::CountsUp:
      return fact.start && number == tracked && fact.range.contains(tracked);
    default:
      return tracked < std::ssize(fact.allowedNext) &&
             fact.allowedNext[tracked].contains(
                 {message.channel, shapeOfMessage(message.values.take_front(resultPosition))});
    }
  };
  return number && isKept()                      ? Fault::None
         : field.valuePosition >= resultPosition ? Fault::ForbiddenResult
                                                 : Fault::ForbiddenMessage;
}

LinkFacts::Fault LinkFacts::step(State &state, const LinkMessage &message) const {
  const LinkChannel &channel = channels[message.channel];
  LabelPath sent = message.values.take_front(channel.resultPosition());
  bool isWrongResult = false;
  for (auto [fact, tracked] : zip(facts, state)) {
    Fault fault = violationOf(fact, tracked, message);
    if (fault == Fault::ForbiddenMessage)
      return fault;
    isWrongResult |= fault == Fault::ForbiddenResult;
  }
  if (!areValuesInRanges(channel.sentRanges, sent))
    return Fault::ForbiddenMessage;
  if (message.hasFailed)
    return Fault::None;
  if (isWrongResult || !areValuesInRanges(channel.resultRanges, message.values.drop_front(sent.size())))
    return Fault::ForbiddenResult;
  for (auto [fact, tracked] : zip(facts, state))
    if (factObservesMessage(fact, message))
      tracked = trackedValueAfter(fact, tracked, message);
  return Fault::None;
}

static void weakenSequence(LinkFact &fact, int64_t expected, int64_t number) {
  if (!fact.start) {
    fact.start = number;
    fact.range = {number, number};
  } else if (expected > fact.range.high && (number == expected || number <= fact.range.low)) {
    fact.wrapsAround = number != expected;
    fact.range.widenToInclude(number);
    fact.isDropped = fact.range.size() == 1;
  } else {
    fact.isDropped = true;
  }
}

void LinkFacts::weaken(LinkFact &fact, ArrayRef<LinkMessage> run, int64_t tracked) const {
  const LinkMessage &message = run.back();
  std::optional<int64_t> number = fieldValueIn(fieldFor(fact, message), message);
  if (!number || fact.kind == LinkFact::Kind::RepeatsLastValue) {
    fact.isDropped = true;
  } else if (fact.kind == LinkFact::Kind::Balance) {
    fact.range.widenToInclude(trackedValueAfter(fact, tracked, message));
    fact.isDropped = fact.range.size() > limits.maxRangeWidth + 1;
  } else if (fact.kind == LinkFact::Kind::CountsUp) {
    weakenSequence(fact, tracked, *number);
  } else {
    if (tracked == std::ssize(fact.allowedNext)) {
      const LinkMessage &last = *std::find_if(run.rbegin() + 1, run.rend(),
                                              [&](const LinkMessage &one) { return factObservesMessage(fact, one); });
      fact.events.emplace_back(last.channel, shapeOfMessage(last.values));
      fact.allowedNext.emplace_back();
    }
    fact.allowedNext[tracked].emplace(
        message.channel, shapeOfMessage(message.values.take_front(channels[message.channel].resultPosition())));
  }
}

bool LinkFacts::weakenToAllow(ArrayRef<LinkMessage> run) {
  State state = initialState();
  if (run.empty() || any_of(run.drop_back(), [&](const LinkMessage &one) { return step(state, one) != Fault::None; }))
    return false;
  // Weaken only for the first fault: if the call itself is forbidden, its result is arbitrary and must not be learned.
  Fault fault = step(state, run.back());
  if (fault == Fault::None)
    return false;
  for (auto [fact, tracked] : zip(facts, state))
    if (violationOf(fact, tracked, run.back()) == fault)
      weaken(fact, run, tracked);
  LinkChannel &channel = channels[run.back().channel];
  if (channel.sentRanges.empty())
    channel.firstUseRank = count_if(channels, [](const LinkChannel &other) { return !other.sentRanges.empty(); });
  LabelPath sent = run.back().values.take_front(channel.resultPosition());
  widenValueRanges(channel.sentRanges, sent);
  if (fault == Fault::ForbiddenResult || channel.resultPosition() == SIZE_MAX)
    widenValueRanges(channel.resultRanges, run.back().values.drop_front(sent.size()));
  return true;
}

void LinkFacts::normalize() {
  auto rankOf = [&](const LinkFact::MessageField &field) {
    return std::pair(channels[field.channel].firstUseRank, field.valuePosition);
  };
  erase_if(facts, std::mem_fn(&LinkFact::isDropped));
  for (LinkFact &fact : facts)
    if (fact.kind == LinkFact::Kind::Balance && rankOf(fact.secondField) < rankOf(fact.firstField)) {
      std::swap(fact.firstField, fact.secondField);
      fact.range = {-fact.range.high, -fact.range.low};
    }
  std::ranges::stable_sort(facts, {}, [&](const LinkFact &fact) {
    return std::tuple(fact.kind, rankOf(fact.firstField), rankOf(fact.secondField));
  });
}

} // namespace tenon
