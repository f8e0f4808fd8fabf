//===- SynchronizedStepRunner.cpp - The partners of a synchronized step ---===//

#include "SynchronizedStepRunner.h"

#include "tenon/Support/Tuning.h"

#include <algorithm>

using namespace llvm;

namespace tenon::reference {

ArrayRef<Offer> SynchronizedStepRunner::offersOf(uint32_t leaf, const SharedVariablesPtr &memory) {
  if (!memory || !leafOffers[leaf].recomputeAfterWrites)
    return leafOffers[leaf].offers;
  const LeafOffers &recomputedOffers =
      foundSteps.recomputedOffers.emplace_back(leafOffers[leaf].recomputeAfterWrites(memory));
  if (!foundSteps.addressToInitialize)
    foundSteps.addressToInitialize = recomputedOffers.addressToInitialize;
  // An offer with an undefined label has an unknown partner, so the step may go to ERROR instead of waiting.
  for (const Offer &offer : recomputedOffers.offers)
    if (offer.kind != Offer::Kind::Internal && !offer.label)
      foundSteps.completedSteps.push_back(
          {.participants = {{leaf, &offer, {.hasFailed = true}}}, .isFailureUncertain = true});
  return recomputedOffers.offers;
}

/// A participant whose partner has failed receives no value, and cannot block the step any more. For the two sides of a
/// call that is certain, since the failure ends the step as it does in a plain function. The outcomes of a channel's
/// reader get `isFailureUncertain` if the missing value could have made it wait.
std::vector<Outcome> SynchronizedStepRunner::finishParticipant(const StepParticipant &participant,
                                                               const SharedVariablesPtr &memory) {
  Outcomes outcomes = participant.offer->finishStep(participant.receivedValue, memory);
  if (!foundSteps.addressToInitialize)
    foundSteps.addressToInitialize = outcomes.addressToInitialize;
  if (participant.hasFailedPartner) {
    bool isReader = participant.offer->kind == Offer::Kind::Read;
    for (Outcome &outcome : outcomes.alternatives) {
      outcome.isFailureUncertain |= isReader && (outcomes.isBlocked || outcomes.branchedOnUndefined);
      outcome.sharedAfterStep = nullptr;
    }
    if (outcomes.alternatives.empty())
      outcomes.alternatives.push_back({.state = 0, .isFailureUncertain = isReader});
  }
  if (outcomes.sharedReads)
    outcomes.alternatives.push_back(
        {.hasFailed = true, .accesses = std::move(*outcomes.sharedReads), .isUnfinished = true});
  return std::move(outcomes.alternatives);
}

/// Returns the offers of plain actions at these ports, which must belong to one leaf.
SmallVector<const Offer *, 2> SynchronizedStepRunner::actionOffersAt(SynchronizingPorts ports,
                                                                     const SharedVariablesPtr &memory) {
  SmallVector<const Offer *, 2> actions;
  for (const Offer &offer : offersOf(ports.front()->leaf, memory))
    if (offer.kind == Offer::Kind::Action &&
        any_of(ports, [&](const Port *port) { return port->originalName == offer.label; }))
      actions.push_back(&offer);
  return actions;
}

/// Returns the positions in `joiners` of the leaves whose execution order can matter, because they use shared
/// variables.
SmallVector<size_t> SynchronizedStepRunner::orderSensitiveLeaves(ArrayRef<SynchronizingPorts> joiners,
                                                                 const SharedVariablesPtr &memory) {
  if (count_if(joiners, [&](SynchronizingPorts ports) { return leafOffers[ports.front()->leaf].mayUseShared; }) < 2)
    return {};
  bool someStoresFirst = any_of(joiners, [&](SynchronizingPorts ports) {
    return any_of(actionOffersAt(ports, memory),
                  [](const Offer *offer) { return offer->sharedAtCommunication != nullptr; });
  });
  auto sharesLater = [&](const Offer *offer) { return offer->finishStep({}, memory).usesShared; };
  SmallVector<size_t> sensitive;
  for (auto [position, ports] : enumerate(joiners))
    if ((someStoresFirst && leafOffers[ports.front()->leaf].recomputeAfterWrites) ||
        any_of(actionOffersAt(ports, memory), sharesLater))
      sensitive.push_back(position);
  return sensitive;
}

/// All components and processes with a plain action synchronize on it. An FSP action with the name of a channel
/// synchronizes with every communication on that channel. These leaves run after the writer and the reader, and each
/// order among them gives a possible step.
void SynchronizedStepRunner::completeSteps(const CombinedStep &jointStep, Participants participants,
                                           SynchronizingPorts joiners) {
  SmallVector<SynchronizingPorts> byLeaf;
  while (!joiners.empty()) {
    uint32_t leaf = joiners.front()->leaf;
    SynchronizingPorts own = joiners.take_while([&](const Port *port) { return port->leaf == leaf; });
    joiners = joiners.drop_front(own.size());
    if (none_of(participants, [&](const StepParticipant &participant) { return participant.leaf == leaf; }))
      byLeaf.push_back(own);
  }
  SmallVector<size_t> sensitive = orderSensitiveLeaves(byLeaf, jointStep.sharedAfterStep), order = sensitive;
  foundSteps.isPartial |= sensitive.size() > tuning::MaxPermutedPartners;
  SmallVector<SynchronizingPorts> ordered = byLeaf;
  do {
    for (auto [position, original] : zip(sensitive, order))
      ordered[position] = byLeaf[original];
    runUpToCommunication(jointStep, participants, ordered);
  } while (sensitive.size() <= tuning::MaxPermutedPartners && std::next_permutation(order.begin(), order.end()));
}

void SynchronizedStepRunner::runUpToCommunication(const CombinedStep &jointStep, Participants &participants,
                                                  ArrayRef<SynchronizingPorts> joiners) {
  if (joiners.empty())
    return runAfterCommunication(jointStep, participants);
  for (const Offer *offer : actionOffersAt(joiners.front(), jointStep.sharedAfterStep)) {
    CombinedStep next = jointStep;
    if (offer->sharedAtCommunication)
      next.sharedAfterStep = offer->sharedAtCommunication;
    participants.push_back({joiners.front().front()->leaf, offer});
    runUpToCommunication(next, participants, joiners.drop_front());
    participants.pop_back();
  }
}

void SynchronizedStepRunner::runAfterCommunication(CombinedStep jointStep, ArrayRef<StepParticipant> participants) {
  if (participants.empty()) {
    bool isStep = none_of(jointStep.participants,
                          [](const CombinedStep::Participant &part) { return part.outcome.isUnfinished; });
    return (isStep ? foundSteps.completedSteps : foundSteps.unfinishedSteps).push_back(std::move(jointStep));
  }
  const StepParticipant &participant = participants.front();
  std::vector<Outcome> outcomes;
  if (participant.outcome)
    outcomes.push_back(*participant.outcome);
  else
    outcomes = finishParticipant(participant, jointStep.sharedAfterStep);
  for (Outcome &outcome : outcomes) {
    CombinedStep longer = jointStep;
    if (outcome.sharedAfterStep && !participant.outcome)
      longer.sharedAfterStep = outcome.sharedAfterStep;
    longer.participants.push_back({participant.leaf, participant.offer, std::move(outcome)});
    runAfterCommunication(std::move(longer), participants.drop_front());
  }
}

} // namespace tenon::reference
