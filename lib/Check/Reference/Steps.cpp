//===- Steps.cpp - The steps that leaves take together --------------------===//

#include "Steps.h"

using namespace llvm;

namespace tenon::reference {

std::vector<Datum> valuesOf(const Type &type, const Type &other, bool &isPartial) {
  constexpr int64_t MaxValues = 65536;
  Datum value = Datum::filled(type, Datum::Kind::Number), fitting = Datum::filled(other, Datum::Kind::Number);
  std::vector<Datum *> scalars, limits;
  value.appendScalars(scalars);
  fitting.appendScalars(limits);
  std::vector<std::pair<Integer, Integer>> bounds;
  Integer count(1);
  for (auto [scalar, limit] : zip(scalars, limits)) {
    const auto &own = scalar->type->bounds, &theirs = limit->type->bounds;
    auto &[low, high] = bounds.emplace_back(own ? *own : theirs.value_or(std::pair(Integer(0), Integer(MaxValues))));
    if (theirs) {
      low = std::max(low, theirs->first);
      high = std::min(high, theirs->second);
    }
    if (low > high)
      return {};
    scalar->number = low;
    count = std::min(count * (high - low + 1), Integer(MaxValues + 1));
  }
  isPartial |= count > MaxValues;
  std::vector<Datum> all{value};
  while (count <= MaxValues && count > std::ssize(all)) {
    size_t last = scalars.size() - 1;
    for (; scalars[last]->number.numerator == bounds[last].second; --last)
      scalars[last]->number = bounds[last].first;
    scalars[last]->number = scalars[last]->number.numerator + 1;
    all.push_back(value);
  }
  return all;
}

namespace {

class Matchmaker {
public:
  Matchmaker(ArrayRef<Prospect> prospects, Composition &composition, bool isAlone,
             std::optional<ArrayRef<Rational>> inputs)
      : prospects(prospects), composition(composition), isAlone(isAlone), inputs(inputs) {}

  Meetings run() {
    for (uint32_t leaf = 0; leaf < prospects.size(); ++leaf)
      for (const Offer &offer : prospects[leaf].offers)
        lead({leaf, &offer});
    return std::move(found);
  }

private:
  using Member = Composition::Member;
  using Kind = Offer::Kind;
  struct Party {
    uint32_t leaf;
    const Offer *offer;
    const Member *port = nullptr;
  };

  Outcomes finish(const Party &party, const Datum &value) {
    Outcomes outcomes = party.offer->finish(value);
    if (outcomes.missing && !found.missing)
      found.missing = outcomes.missing;
    return outcomes;
  }

  /// Finds the steps that an offer begins. Each step is found once: from its writer, or from its first leaf.
  void lead(const Party &party) {
    const Offer &offer = *party.offer;
    if (offer.kind == Kind::Alone)
      return act(party, nullptr, {});
    ArrayRef<const Member *> ports = composition.membersOf(party.leaf, offer.label);
    // "If no channel or provider has the index that comes out, the component goes to ERROR."
    if (!offer.label || (offer.kind != Kind::Action && none_of(ports, std::mem_fn(&Port::channel))))
      return failAlone(party, /*isDoubtful=*/!offer.label);
    assert(!ports.empty() && "the alphabet has every action");
    for (const Member *port : ports) {
      if (port->role != roleOf(offer))
        continue;
      if (port->channel)
        communicate({party.leaf, &offer, port});
      else if (!port->junction->hasEnds)
        synchronize({party.leaf, &offer, port});
    }
  }

  /// Within what is composed first, the messages of a channel are actions like any other.
  void synchronize(const Party &party) {
    for (const Message &message : party.port->junction->named) {
      const Composition::Event &event = composition.eventOf(*party.port->junction, message);
      for (const Composition::Way &way : event.ways)
        if (way.joiners.front()->leaf == party.leaf && is_contained(way.joiners, party.port))
          act(party, &event, way.joiners);
    }
  }

  static Port::Role roleOf(const Offer &offer) {
    if (offer.kind == Kind::Write || offer.kind == Kind::Call)
      return Port::Role::Writes;
    return offer.kind == Kind::Action ? Port::Role::Joins : Port::Role::Reads;
  }

  void act(const Party &party, const Composition::Event *event, ArrayRef<const Member *> joiners) {
    for (Outcome &outcome : finish(party, {}).all)
      join({event, {{party.leaf, party.offer, std::move(outcome)}}}, joiners);
  }

  void failAlone(const Party &party, bool isDoubtful) {
    Outcomes outcomes = finish(party, {});
    Outcome failed{ErrorState, /*hasFailed=*/true, isDoubtful};
    if (!outcomes.all.empty())
      failed.ran = outcomes.all.front().ran;
    found.all.push_back({nullptr, {{party.leaf, party.offer, failed}}, outcomes.all.empty()});
  }

  /// "`c!e` sends a value to one reader." "The only user of a channel without a buffer has the environment as its
  /// partner." An operation has the environment for a partner only if "you check a component alone".
  void communicate(const Party &party) {
    const Member &port = *party.port;
    bool isOperation = port.channel->isOperation(), isOpen = port.isOnlyUser && (!isOperation || isAlone);
    if (port.role == Port::Role::Reads)
      return isOpen ? takeFromEnvironment(party) : void();
    const Datum &value = party.offer->message;
    Message message = messageOf(value);
    if (!port.passes(message))
      return;
    if (port.only)
      message = port.message.value_or(Message());
    if (isOpen)
      pass(party, std::nullopt, value, message);
    bool isProvided = isOpen;
    for (const Member *end : port.junction->members) {
      if (end->leaf == party.leaf || end->role != Port::Role::Reads || !end->carries(message))
        continue;
      isProvided = true;
      for (const Offer &other : prospects[end->leaf].offers)
        if (other.label == end->own && roleOf(other) == Port::Role::Reads)
          pass(party, Party{end->leaf, &other, end},
               port.only || end->only ? end->channel->valueOf(end->only.value_or(message)) : value, message);
    }
    if (isOperation && !isProvided)
      failAlone(party, /*isDoubtful=*/false);
  }

  static Message messageOf(const Datum &value) {
    return value.has(Datum::Kind::Undefined) ? Message{{}, Message::Failure::Undefined} : Message{value.words()};
  }

  /// "The environment … may send any [value] that fits both `c` and `x`" in `c?x`.
  std::vector<Datum> sentBy(const Type &type, const Type &other) {
    if (!inputs)
      return valuesOf(type, other, found.isPartial);
    Datum value = Datum::filled(type, Datum::Kind::Number);
    std::vector<Datum *> scalars;
    value.appendScalars(scalars);
    if (scalars.size() != inputs->size())
      return {};
    for (auto [scalar, number] : zip(scalars, *inputs))
      scalar->number = number;
    return convert(value, type) && convert(value, other) ? std::vector{value} : std::vector<Datum>();
  }

  void takeFromEnvironment(const Party &reader) {
    const Member &port = *reader.port;
    const Type &type = *port.channel->type, &takes = *reader.offer->takes;
    if (port.only) {
      if (Datum value = port.channel->valueOf(*port.only); convert(value, type) && convert(value, takes))
        pass(std::nullopt, reader, value, port.message.value_or(Message()));
      return;
    }
    for (const Datum &value : sentBy(type, takes))
      if (Message message = messageOf(value); port.passes(message))
        pass(std::nullopt, reader, value, message);
  }

  /// The environment stands in for the one that is missing. A writer that has failed needs a reader that is ready, but
  /// there is no value for it to be ready for. The reader gets `value`, and the system sees `message`.
  void pass(std::optional<Party> writer, std::optional<Party> reader, const Datum &value, const Message &message) {
    bool isUndefined = message.failure == Message::Failure::Undefined;
    Outcomes read;
    if (reader)
      read = finish(*reader, value);
    else if (writer->offer->gives && !isUndefined)
      for (Datum &result : sentBy(*writer->offer->gives, *writer->offer->gives))
        read.all.push_back({.state = 0, .result = std::move(result)});
    else
      read.all.push_back({.state = 0});
    if (isUndefined && read.all.empty() && read.isBlocked)
      read.all.push_back({.state = 0, .isDoubtful = true});
    const Party &either = reader ? *reader : *writer;
    bool givesResult = either.offer->gives != nullptr;
    for (Outcome &answer : read.all) {
      Message whole = message;
      if (!isUndefined && givesResult && answer.hasFailed)
        whole.failure = Message::Failure::NoResult;
      else if (!isUndefined && givesResult)
        append_range(whole.values, answer.result.words());
      Meeting meeting{
          &composition.eventOf(*either.port->junction, whole), {}, isUndefined && (read.isBlocked || read.mayWait)};
      if (reader)
        meeting.parts.push_back({reader->leaf, reader->offer, answer});
      for (const Composition::Way &way : meeting.event->ways) {
        if (!connects(way, either, reader ? writer : std::nullopt))
          continue;
        if (writer)
          reply(*writer, answer.hasFailed ? Datum() : answer.result, answer.hasFailed && givesResult, meeting, way);
        else
          join(meeting, way.joiners);
      }
    }
  }

  static bool connects(const Composition::Way &way, const Party &party, const std::optional<Party> &partner) {
    return is_contained(way.ends, party.port) &&
           (partner ? is_contained(way.ends, partner->port) : all_equal(map_range(way.ends, std::mem_fn(&Port::leaf))));
  }

  /// Likewise, an operation that has failed has no result for its caller to wait for.
  void reply(const Party &writer, const Datum &result, bool lacksResult, Meeting meeting, const Composition::Way &way) {
    Outcomes written = finish(writer, result);
    meeting.isDoubtful |= lacksResult && (written.isBlocked || written.mayWait);
    if (lacksResult && written.all.empty())
      written.all.push_back({.state = 0});
    for (Outcome &outcome : written.all) {
      Meeting whole = meeting;
      whole.parts.insert(whole.parts.begin(), {writer.leaf, writer.offer, std::move(outcome)});
      join(std::move(whole), way.joiners);
    }
  }

  /// "A plain action synchronizes all components and processes that have it." "An FSP action with the name and indices
  /// of a channel joins every communication on that channel."
  void join(Meeting meeting, ArrayRef<const Member *> joiners) {
    while (!joiners.empty()) {
      uint32_t leaf = joiners.front()->leaf;
      ArrayRef<const Member *> own = joiners.take_while([&](const Port *port) { return port->leaf == leaf; });
      joiners = joiners.drop_front(own.size());
      if (any_of(meeting.parts, [&](const Meeting::Part &part) { return part.leaf == leaf; }))
        continue;
      for (const Offer &offer : prospects[leaf].offers)
        if (offer.kind == Kind::Action && any_of(own, [&](const Port *port) { return port->own == offer.label; }))
          for (Outcome &outcome : finish({leaf, &offer}, {}).all) {
            Meeting longer = meeting;
            longer.parts.push_back({leaf, &offer, std::move(outcome)});
            join(std::move(longer), joiners);
          }
      return;
    }
    found.all.push_back(std::move(meeting));
  }

  ArrayRef<Prospect> prospects;
  Composition &composition;
  bool isAlone;
  std::optional<ArrayRef<Rational>> inputs;
  Meetings found;
};

} // namespace

Meetings meet(ArrayRef<Prospect> prospects, Composition &composition, bool isAlone,
              std::optional<ArrayRef<Rational>> inputs) {
  return Matchmaker(prospects, composition, isAlone, inputs).run();
}

} // namespace tenon::reference
