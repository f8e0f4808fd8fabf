//===- Steps.cpp - The steps that leaves take together --------------------===//

#include "Steps.h"

#include "CommonStep.h"
#include "Domain.h"

#include "llvm/ADT/SmallPtrSet.h"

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
  llvm::erase_if(all, std::not_fn(isArbitraryValue));
  return all;
}

namespace {

class Matchmaker {
public:
  Matchmaker(ArrayRef<LeafOffers> leafOffers, Composition &composition, bool isAlone,
             std::optional<ArrayRef<Rational>> inputs)
      : leafOffers(leafOffers), composition(composition), isAlone(isAlone), inputs(inputs) {}

  CombinedSteps run() {
    for (uint32_t leaf = 0; leaf < leafOffers.size(); ++leaf)
      for (const Offer &offer : leafOffers[leaf].offers)
        lead({leaf, &offer});
    return std::move(found);
  }

private:
  using Member = Composition::Member;
  using Kind = Offer::Kind;

  /// Finds the steps that begin with this participant's offer. Only one offer initiates each step, so none is found twice.
  void lead(const StepParticipant &party) {
    const Offer &offer = *party.offer;
    if (offer.kind == Kind::Alone)
      return step.completeSteps({}, {party}, {});
    ArrayRef<const Member *> ports = composition.membersOf(party.leaf, offer.label);
    // A component goes to ERROR if it computes an index for which no channel or provider exists.
    if (!offer.label || (offer.kind != Kind::Action && none_of(ports, std::mem_fn(&Port::channel))))
      return failAlone(party, /*isDoubtful=*/!offer.label);
    // An action can be missing from the alphabet only if its index has overflowed, in a system with a `bound`.
    if (ports.empty())
      return failLate(party);
    for (const Member *port : ports) {
      if (port->role != roleOf(offer))
        continue;
      if (port->channel)
        communicate({party.leaf, &offer, port});
      else if (!port->junction->hasEnds)
        synchronize({party.leaf, &offer, port});
    }
  }

  /// Finds the steps of a plain action. In a nested composition that becomes one LTS, channel messages are plain actions
  /// too. The leaf with the lowest index initiates the step. So does any leaf that has written a shared variable, since
  /// that write may enable the other leaves.
  void synchronize(const StepParticipant &party) {
    for (const Message &message : party.port->junction->named) {
      const Composition::Event &event = composition.eventOf(*party.port->junction, message);
      for (const Composition::PortCombination &way : event.ways)
        if ((way.joiners.front()->leaf == party.leaf || party.offer->shared) && is_contained(way.joiners, party.port) &&
            tried.insert(&way).second)
          step.completeSteps({&event}, {}, way.joiners);
    }
  }

  static Port::Role roleOf(const Offer &offer) {
    if (offer.kind == Kind::Write || offer.kind == Kind::Call)
      return Port::Role::Writes;
    return offer.kind == Kind::Action ? Port::Role::Joins : Port::Role::Reads;
  }

  void failLate(const StepParticipant &party) {
    size_t before = found.all.size();
    step.completeSteps({}, {party}, {});
    for (CombinedStep &meeting : drop_begin(found.all, before))
      meeting.parts.front().outcome.failsUnlessCut = true;
  }

  void failAlone(const StepParticipant &party, bool isDoubtful) {
    std::vector<Outcome> outcomes = step.finish(party, nullptr);
    erase_if(outcomes, std::mem_fn(&Outcome::onlyReads));
    Outcome failed{ErrorState, /*hasFailed=*/true, isDoubtful};
    if (!outcomes.empty()) {
      failed.executedRanges = outcomes.front().executedRanges;
      failed.isDoubtful |= outcomes.front().failsUnlessCut;
    }
    found.all.push_back({nullptr, {{party.leaf, party.offer, failed}}, outcomes.empty()});
  }

  /// Finds the steps of a channel end or an operation. `c!e` sends its value to one reader. The environment is the partner
  /// of the only user of an unbuffered channel. For an operation, that applies only if a component is checked alone.
  void communicate(const StepParticipant &party) {
    const Member &port = *party.port;
    bool isOperation = port.channel->isOperation(), isOpen = port.isOnlyUser && (!isOperation || isAlone);
    if (port.role == Port::Role::Reads)
      return isOpen ? takeFromEnvironment(party) : void();
    const Datum &value = party.offer->message;
    Message message = messageOf(value);
    if (!port.passes(message))
      return;
    if (port.onlyMessage)
      message = port.message.value_or(Message());
    if (isOpen)
      pass(party, std::nullopt, value, message);
    bool isProvided = isOpen;
    for (const Member *end : port.junction->members) {
      if (end->leaf == party.leaf || end->role != Port::Role::Reads || !end->carries(message))
        continue;
      isProvided = true;
      for (const Offer &other : step.offersOf(end->leaf, party.offer->shared))
        if (other.label == end->own && roleOf(other) == Port::Role::Reads)
          pass(party, StepParticipant{end->leaf, &other, end},
               port.onlyMessage || end->onlyMessage ? end->channel->valueOf(end->onlyMessage.value_or(message)) : value,
               message);
    }
    if (isOperation && !isProvided)
      failAlone(party, /*isDoubtful=*/false);
  }

  static Message messageOf(const Datum &value) {
    return value.has(Datum::Kind::Undefined) ? Message{{}, Message::Failure::Undefined} : Message{value.words()};
  }

  /// Returns the values that the environment may send: in `c?x`, any that fit both `c` and `x`.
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
    return convert(value, other) && isArbitraryValue(value) ? std::vector{value} : std::vector<Datum>();
  }

  void takeFromEnvironment(const StepParticipant &reader) {
    const Member &port = *reader.port;
    const Type &type = *port.channel->type, &takes = *reader.offer->takes;
    if (port.onlyMessage) {
      if (Datum value = port.channel->valueOf(*port.onlyMessage); convert(value, takes) && isArbitraryValue(value))
        pass(std::nullopt, reader, value, port.message.value_or(Message()));
      return;
    }
    for (const Datum &value : sentBy(type, takes))
      if (Message message = messageOf(value); port.passes(message))
        pass(std::nullopt, reader, value, message);
  }

  /// Passes a message from a writer to a reader. If one of them is nullopt, the environment takes its place. The reader
  /// receives `value`, and the step's label shows `message`.
  void pass(const std::optional<StepParticipant> &writer, std::optional<StepParticipant> reader, const Datum &value,
            const Message &message) {
    Memory memory = reader && reader->offer->shared ? reader->offer->shared : writer ? writer->offer->shared : nullptr;
    if (reader) {
      reader->given = value;
      reader->lacksValue = message.failure == Message::Failure::Undefined;
    }
    if ((reader ? reader : writer)->port->channel->isOperation())
      call(writer, reader, message, memory);
    else
      connect(writer, reader, message, memory);
  }

  /// Runs the whole body of an operation at the point of its call, and then completes the caller's step with each result.
  void call(std::optional<StepParticipant> caller, std::optional<StepParticipant> provider, const Message &message,
            const Memory &memory) {
    const Type *resultType =
        message.failure == Message::Failure::Undefined ? nullptr : (provider ? provider : caller)->offer->resultType;
    std::vector<Outcome> answers;
    if (provider)
      answers = step.finish(*provider, memory);
    else
      for (Datum &result : resultType ? sentBy(*resultType, *resultType) : std::vector<Datum>(1))
        answers.push_back({.state = 0, .result = std::move(result)});
    for (const Outcome &answer : answers) {
      Message whole = message;
      if (resultType && answer.hasFailed)
        whole.failure = Message::Failure::NoResult;
      else if (resultType)
        append_range(whole.values, answer.result.words());
      if (provider)
        provider->outcome = &answer;
      if (caller) {
        caller->given = answer.hasFailed ? Datum() : answer.result;
        caller->lacksValue = resultType && answer.hasFailed;
      }
      connect(caller, provider, whole, answer.shared ? answer.shared : memory);
    }
  }

  /// Completes the steps in which this writer and this reader exchange the message. The writer runs before the reader.
  void connect(const std::optional<StepParticipant> &writer, const std::optional<StepParticipant> &reader,
               const Message &message, const Memory &memory) {
    CommonStep::Parties parties;
    if (writer)
      parties.push_back(*writer);
    if (reader)
      parties.push_back(*reader);
    const Composition::Event &event = composition.eventOf(*parties.back().port->junction, message);
    for (const Composition::PortCombination &way : event.ways)
      if (connects(way, parties.back(), reader ? writer : std::nullopt))
        step.completeSteps({.event = &event, .shared = memory}, parties, way.joiners);
  }

  static bool connects(const Composition::PortCombination &way, const StepParticipant &party,
                       const std::optional<StepParticipant> &partner) {
    return is_contained(way.ends, party.port) &&
           (partner ? is_contained(way.ends, partner->port) : all_equal(map_range(way.ends, std::mem_fn(&Port::leaf))));
  }

  ArrayRef<LeafOffers> leafOffers;
  Composition &composition;
  bool isAlone;
  std::optional<ArrayRef<Rational>> inputs;
  CombinedSteps found;
  CommonStep step{leafOffers, found};
  SmallPtrSet<const Composition::PortCombination *, 8> tried;
};

} // namespace

CombinedSteps combineOffers(ArrayRef<LeafOffers> leafOffers, Composition &composition, bool isAlone,
                            std::optional<ArrayRef<Rational>> inputs) {
  return Matchmaker(leafOffers, composition, isAlone, inputs).run();
}

} // namespace tenon::reference
