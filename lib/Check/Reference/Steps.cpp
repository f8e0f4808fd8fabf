//===- Steps.cpp - The steps that leaves take together --------------------===//

#include "Steps.h"

#include "Domain.h"
#include "SynchronizedStepRunner.h"

#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon::reference {

std::vector<Datum> valuesInBothTypes(const Type &type, const Type &other, bool &isPartial) {
  constexpr int64_t MaxInputValues = 65536;
  Datum value = Datum::filledWithKind(type, Datum::Kind::Number),
        fitting = Datum::filledWithKind(other, Datum::Kind::Number);
  std::vector<Datum *> scalars, limits;
  value.appendScalars(scalars);
  fitting.appendScalars(limits);
  std::vector<std::pair<Integer, Integer>> bounds;
  Integer count(1);
  for (auto [scalar, limit] : zip(scalars, limits)) {
    const auto &own = scalar->type->bounds, &theirs = limit->type->bounds;
    auto &[low, high] =
        bounds.emplace_back(own ? *own : theirs.value_or(std::pair(Integer(0), Integer(MaxInputValues))));
    if (theirs) {
      low = std::max(low, theirs->first);
      high = std::min(high, theirs->second);
    }
    if (low > high)
      return {};
    scalar->number = low;
    count = std::min(count * (high - low + 1), Integer(MaxInputValues + 1));
  }
  isPartial |= count > MaxInputValues;
  std::vector<Datum> all{value};
  while (count <= MaxInputValues && count > std::ssize(all)) {
    size_t last = scalars.size() - 1;
    for (; scalars[last]->number.numerator == bounds[last].second; --last)
      scalars[last]->number = bounds[last].first;
    scalars[last]->number = scalars[last]->number.numerator + 1;
    all.push_back(value);
  }
  llvm::erase_if(all, std::not_fn(isCanonicalValue));
  return all;
}

namespace {

class OfferCombiner {
public:
  OfferCombiner(ArrayRef<LeafOffers> leafOffers, Composition &composition, bool isAlone,
                std::optional<ArrayRef<Rational>> inputs)
      : leafOffers(leafOffers), composition(composition), isCheckedAlone(isAlone), inputs(inputs) {}

  CombinedSteps run() {
    for (uint32_t leaf = 0; leaf < leafOffers.size(); ++leaf)
      for (const Offer &offer : leafOffers[leaf].offers)
        findStepsInitiatedBy({leaf, &offer});
    return std::move(foundSteps);
  }

private:
  using SystemPort = Composition::SystemPort;
  using Kind = Offer::Kind;

  /// Finds the steps that begin with this participant's offer. Only one offer initiates each step, so none is found
  /// twice.
  void findStepsInitiatedBy(const StepParticipant &participant) {
    const Offer &offer = *participant.offer;
    if (offer.kind == Kind::Internal)
      return stepRunner.completeSteps({}, {participant}, {});
    ArrayRef<const SystemPort *> ports = composition.portsOfAction(participant.leaf, offer.label);
    // A component goes to ERROR if it computes an index for which no channel or provider exists.
    if (!offer.label || (offer.kind != Kind::Action && none_of(ports, std::mem_fn(&Port::channel))))
      return addFailureWithoutPartner(participant, /*isDoubtful=*/!offer.label);
    // An action can be missing from the alphabet only if its index has overflowed, in a system with a `bound`.
    if (ports.empty())
      return addStepFailingUnlessCut(participant);
    for (const SystemPort *port : ports) {
      if (port->role != roleOf(offer))
        continue;
      if (port->channel)
        findCommunicationSteps({participant.leaf, &offer, port});
      else if (!port->portGroup->hasChannelEnds)
        findPlainActionSteps({participant.leaf, &offer, port});
    }
  }

  /// Finds the steps of a plain action. In a nested composition that becomes one LTS, channel messages are plain
  /// actions too. The leaf with the lowest index initiates the step. So does any leaf that has written a shared
  /// variable, since that write may enable the other leaves.
  void findPlainActionSteps(const StepParticipant &participant) {
    for (const Message &message : participant.port->portGroup->namedMessages) {
      const Composition::Event &event = composition.eventOf(*participant.port->portGroup, message);
      for (const Composition::PortCombination &combination : event.portCombinations)
        if ((combination.synchronizingPorts.front()->leaf == participant.leaf ||
             participant.offer->sharedAtCommunication) &&
            is_contained(combination.synchronizingPorts, participant.port) &&
            triedCombinations.insert(&combination).second)
          stepRunner.completeSteps({&event}, {}, combination.synchronizingPorts);
    }
  }

  static Port::Role roleOf(const Offer &offer) {
    if (offer.kind == Kind::Write || offer.kind == Kind::Call)
      return Port::Role::Writes;
    return offer.kind == Kind::Action ? Port::Role::Synchronizes : Port::Role::Reads;
  }

  void addStepFailingUnlessCut(const StepParticipant &participant) {
    size_t before = foundSteps.completedSteps.size();
    stepRunner.completeSteps({}, {participant}, {});
    for (CombinedStep &jointStep : drop_begin(foundSteps.completedSteps, before))
      jointStep.participants.front().outcome.failsUnlessCut = true;
  }

  void addFailureWithoutPartner(const StepParticipant &participant, bool isDoubtful) {
    std::vector<Outcome> outcomes = stepRunner.finishParticipant(participant, nullptr);
    erase_if(outcomes, std::mem_fn(&Outcome::isUnfinished));
    Outcome failed{ErrorState, /*hasFailed=*/true, isDoubtful};
    if (!outcomes.empty()) {
      failed.executedRanges = outcomes.front().executedRanges;
      failed.isFailureUncertain |= outcomes.front().failsUnlessCut;
    }
    bool mayWait = outcomes.empty() && participant.offer->kind != Kind::Call;
    foundSteps.completedSteps.push_back({nullptr, {{participant.leaf, participant.offer, failed}}, mayWait});
  }

  /// Finds the steps of a channel end or an operation. `c!e` sends its value to one reader. The environment is the
  /// partner of the only user of an unbuffered channel. For an operation, that applies only if a component is checked
  /// alone.
  void findCommunicationSteps(const StepParticipant &participant) {
    const SystemPort &port = *participant.port;
    bool isOperation = port.channel->isOperation(),
         isOpen = port.isOpenToEnvironment && (!isOperation || isCheckedAlone);
    if (port.role == Port::Role::Reads)
      return isOpen ? receiveFromEnvironment(participant) : void();
    const Datum &value = participant.offer->message;
    Message message = messageOf(value);
    if (!port.passesMessage(message))
      return;
    if (port.onlyMessage)
      message = port.message.value_or(Message());
    if (isOpen)
      deliverMessage(participant, std::nullopt, value, message);
    bool isProvided = isOpen;
    for (const SystemPort *end : port.portGroup->ports) {
      if (end->leaf == participant.leaf || end->role != Port::Role::Reads || !end->carriesMessage(message))
        continue;
      isProvided = true;
      for (const Offer &other : stepRunner.offersOf(end->leaf, participant.offer->sharedAtCommunication))
        if (other.label == end->originalName && roleOf(other) == Port::Role::Reads)
          deliverMessage(
              participant, StepParticipant{end->leaf, &other, end},
              port.onlyMessage || end->onlyMessage ? end->channel->valueOf(end->onlyMessage.value_or(message)) : value,
              message);
    }
    if (isOperation && !isProvided)
      addFailureWithoutPartner(participant, /*isDoubtful=*/false);
  }

  static Message messageOf(const Datum &value) {
    return value.containsKind(Datum::Kind::Undefined) ? Message{{}, Message::Failure::Undefined}
                                                      : Message{value.labelWords()};
  }

  /// Returns the values that the environment may send: in `c?x`, any that fit both `c` and `x`.
  std::vector<Datum> environmentInputs(const Type &type, const Type &other) {
    if (!inputs)
      return valuesInBothTypes(type, other, foundSteps.isPartial);
    Datum value = Datum::filledWithKind(type, Datum::Kind::Number);
    std::vector<Datum *> scalars;
    value.appendScalars(scalars);
    if (scalars.size() != inputs->size())
      return {};
    for (auto [scalar, number] : zip(scalars, *inputs))
      scalar->number = number;
    return convert(value, other) && isCanonicalValue(value) ? std::vector{value} : std::vector<Datum>();
  }

  void receiveFromEnvironment(const StepParticipant &reader) {
    const SystemPort &port = *reader.port;
    const Type &type = *port.channel->type, &takes = *reader.offer->receivedType;
    if (port.onlyMessage) {
      if (Datum value = port.channel->valueOf(*port.onlyMessage); convert(value, takes) && isCanonicalValue(value))
        deliverMessage(std::nullopt, reader, value, port.message.value_or(Message()));
      return;
    }
    for (const Datum &value : environmentInputs(type, takes))
      if (Message message = messageOf(value); port.passesMessage(message))
        deliverMessage(std::nullopt, reader, value, message);
  }

  /// Passes a message from a writer to a reader. If one of them is nullopt, the environment takes its place. The reader
  /// receives `value`, and the step's label shows `message`.
  void deliverMessage(const std::optional<StepParticipant> &writer, std::optional<StepParticipant> reader,
                      const Datum &value, const Message &message) {
    SharedVariablesPtr memory = reader && reader->offer->sharedAtCommunication ? reader->offer->sharedAtCommunication
                                : writer                                       ? writer->offer->sharedAtCommunication
                                                                               : nullptr;
    if (reader) {
      reader->receivedValue = value;
      reader->hasFailedPartner = message.failure == Message::Failure::Undefined;
    }
    if ((reader ? reader : writer)->port->channel->isOperation())
      runOperationCall(writer, reader, message, memory);
    else
      completeCommunication(writer, reader, message, memory);
  }

  /// Runs the whole body of an operation at the point of its call, and then completes the caller's step with each
  /// result.
  void runOperationCall(std::optional<StepParticipant> caller, std::optional<StepParticipant> provider,
                        const Message &message, const SharedVariablesPtr &memory) {
    const Type *resultType =
        message.failure == Message::Failure::Undefined ? nullptr : (provider ? provider : caller)->offer->resultType;
    std::vector<Outcome> answers;
    if (provider)
      answers = stepRunner.finishParticipant(*provider, memory);
    else
      for (Datum &result : resultType ? environmentInputs(*resultType, *resultType) : std::vector<Datum>(1))
        answers.push_back({.state = 0, .result = std::move(result)});
    for (const Outcome &answer : answers) {
      Message whole = message;
      if (resultType && answer.hasFailed)
        whole.failure = Message::Failure::NoResult;
      else if (resultType)
        append_range(whole.values, answer.result.labelWords());
      if (provider)
        provider->outcome = &answer;
      if (caller) {
        caller->receivedValue = answer.hasFailed ? Datum() : answer.result;
        caller->hasFailedPartner = answer.hasFailed;
      }
      completeCommunication(caller, provider, whole, answer.sharedAfterStep ? answer.sharedAfterStep : memory);
    }
  }

  /// Completes the steps in which this writer and this reader exchange the message. The writer runs before the reader.
  void completeCommunication(const std::optional<StepParticipant> &writer, const std::optional<StepParticipant> &reader,
                             const Message &message, const SharedVariablesPtr &memory) {
    SynchronizedStepRunner::Participants participants;
    if (writer)
      participants.push_back(*writer);
    if (reader)
      participants.push_back(*reader);
    const Composition::Event &event = composition.eventOf(*participants.back().port->portGroup, message);
    for (const Composition::PortCombination &combination : event.portCombinations)
      if (combinationLinksPartners(combination, participants.back(), reader ? writer : std::nullopt))
        stepRunner.completeSteps({.event = &event, .sharedAfterStep = memory}, participants,
                                 combination.synchronizingPorts);
  }

  static bool combinationLinksPartners(const Composition::PortCombination &combination,
                                       const StepParticipant &participant,
                                       const std::optional<StepParticipant> &partner) {
    return is_contained(combination.channelEnds, participant.port) &&
           (partner ? is_contained(combination.channelEnds, partner->port)
                    : all_equal(map_range(combination.channelEnds, std::mem_fn(&Port::leaf))));
  }

  ArrayRef<LeafOffers> leafOffers;
  Composition &composition;
  bool isCheckedAlone;
  std::optional<ArrayRef<Rational>> inputs;
  CombinedSteps foundSteps;
  SynchronizedStepRunner stepRunner{leafOffers, foundSteps};
  SmallPtrSet<const Composition::PortCombination *, 8> triedCombinations;
};

} // namespace

CombinedSteps combineOffers(ArrayRef<LeafOffers> leafOffers, Composition &composition, bool isAlone,
                            std::optional<ArrayRef<Rational>> inputs) {
  return OfferCombiner(leafOffers, composition, isAlone, inputs).run();
}

} // namespace tenon::reference
