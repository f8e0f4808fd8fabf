//===- CommonStep.cpp - The partners of a synchronized step ---------------===//

#include "CommonStep.h"

#include <algorithm>

using namespace llvm;

namespace tenon::reference {

ArrayRef<Offer> CommonStep::offersOf(uint32_t leaf, const Memory &memory) {
  if (!memory || !leafOffers[leaf].after)
    return leafOffers[leaf].offers;
  const LeafOffers &recomputedOffers = found.recomputedOffers.emplace_back(leafOffers[leaf].after(memory));
  if (!found.missingCell)
    found.missingCell = recomputedOffers.missingCell;
  // An offer with an undefined label has an unknown partner, so the step may go to ERROR instead of waiting.
  for (const Offer &offer : recomputedOffers.offers)
    if (offer.kind != Offer::Kind::Alone && !offer.label)
      found.all.push_back({.parts = {{leaf, &offer, {.hasFailed = true}}}, .isDoubtful = true});
  return recomputedOffers.offers;
}

/// A participant whose partner has failed must still be ready to communicate, but receives no value. If the missing
/// value could have made it wait, its outcomes get `isFailureUncertain`.
std::vector<Outcome> CommonStep::finish(const StepParticipant &party, const Memory &memory) {
  Outcomes outcomes = party.offer->finish(party.given, memory);
  if (!found.missingCell)
    found.missingCell = outcomes.missingCell;
  if (party.lacksValue) {
    for (Outcome &outcome : outcomes.all) {
      outcome.isDoubtful |= outcomes.isBlocked || outcomes.mayWait;
      outcome.shared = nullptr;
    }
    if (outcomes.all.empty())
      outcomes.all.push_back({.state = 0, .isDoubtful = true});
  }
  if (outcomes.reads)
    outcomes.all.push_back({.hasFailed = true, .accesses = std::move(*outcomes.reads), .onlyReads = true});
  return std::move(outcomes.all);
}

/// Returns the offers of plain actions at these ports, which must belong to one leaf.
SmallVector<const Offer *, 2> CommonStep::actionsAt(Joiners ports, const Memory &memory) {
  SmallVector<const Offer *, 2> actions;
  for (const Offer &offer : offersOf(ports.front()->leaf, memory))
    if (offer.kind == Offer::Kind::Action && any_of(ports, [&](const Port *port) { return port->own == offer.label; }))
      actions.push_back(&offer);
  return actions;
}

/// Returns the positions in `joiners` of the leaves whose execution order can matter, because they use shared variables.
SmallVector<size_t> CommonStep::orderSensitiveJoiners(ArrayRef<Joiners> joiners, const Memory &memory) {
  if (count_if(joiners, [&](Joiners ports) { return leafOffers[ports.front()->leaf].mayUseShared; }) < 2)
    return {};
  bool someStoresFirst = any_of(joiners, [&](Joiners ports) {
    return any_of(actionsAt(ports, memory), [](const Offer *offer) { return offer->shared != nullptr; });
  });
  auto sharesLater = [&](const Offer *offer) { return offer->finish({}, memory).usesShared; };
  SmallVector<size_t> rivals;
  for (auto [position, ports] : enumerate(joiners))
    if ((someStoresFirst && leafOffers[ports.front()->leaf].after) || any_of(actionsAt(ports, memory), sharesLater))
      rivals.push_back(position);
  return rivals;
}

/// All components and processes with a plain action synchronize on it. An FSP action with the name of a channel
/// synchronizes with every communication on that channel. These leaves run after the writer and the reader, and each
/// order among them gives a possible step.
void CommonStep::completeSteps(const CombinedStep &meeting, Parties parties, Joiners joiners) {
  constexpr size_t MaxRivals = 7;
  SmallVector<Joiners> byLeaf;
  while (!joiners.empty()) {
    uint32_t leaf = joiners.front()->leaf;
    Joiners own = joiners.take_while([&](const Port *port) { return port->leaf == leaf; });
    joiners = joiners.drop_front(own.size());
    if (none_of(parties, [&](const StepParticipant &party) { return party.leaf == leaf; }))
      byLeaf.push_back(own);
  }
  SmallVector<size_t> rivals = orderSensitiveJoiners(byLeaf, meeting.shared), order = rivals;
  found.isPartial |= rivals.size() > MaxRivals;
  SmallVector<Joiners> ordered = byLeaf;
  do {
    for (auto [position, rival] : zip(rivals, order))
      ordered[position] = byLeaf[rival];
    runUpToCommunication(meeting, parties, ordered);
  } while (rivals.size() <= MaxRivals && std::next_permutation(order.begin(), order.end()));
}

void CommonStep::runUpToCommunication(const CombinedStep &meeting, Parties &parties, ArrayRef<Joiners> joiners) {
  if (joiners.empty())
    return runAfterCommunication(meeting, parties);
  for (const Offer *offer : actionsAt(joiners.front(), meeting.shared)) {
    CombinedStep next = meeting;
    if (offer->shared)
      next.shared = offer->shared;
    parties.push_back({joiners.front().front()->leaf, offer});
    runUpToCommunication(next, parties, joiners.drop_front());
    parties.pop_back();
  }
}

void CommonStep::runAfterCommunication(CombinedStep meeting, ArrayRef<StepParticipant> parties) {
  if (parties.empty()) {
    bool isStep = none_of(meeting.parts, [](const CombinedStep::Part &part) { return part.outcome.onlyReads; });
    return (isStep ? found.all : found.unfinished).push_back(std::move(meeting));
  }
  const StepParticipant &party = parties.front();
  std::vector<Outcome> outcomes;
  if (party.outcome)
    outcomes.push_back(*party.outcome);
  else
    outcomes = finish(party, meeting.shared);
  for (Outcome &outcome : outcomes) {
    CombinedStep longer = meeting;
    if (outcome.shared && !party.outcome)
      longer.shared = outcome.shared;
    longer.parts.push_back({party.leaf, party.offer, std::move(outcome)});
    runAfterCommunication(std::move(longer), parties.drop_front());
  }
}

} // namespace tenon::reference
