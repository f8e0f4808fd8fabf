//===- EndStates.cpp - Valid end states -----------------------------------===//
//
// The rules that this file implements are in docs/semantics.md, Idle states.
//
// Formulas and progress tests treat a valid end state like END. Among the comparisons, only bisimilarity distinguishes
// an idle state from another. A thread that can crash or restart always has a step left, unless it is at STOP or sleeps
// in a `wait`.
//
//===----------------------------------------------------------------------===//

#include "EndStates.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::reference {

/// Returns the scopes of the *servers*: the nested compositions whose leaves are all FSP processes with no END and no
/// idle state. The rule for valid end states ignores the actions that a server hides.
static DenseSet<uint32_t> nonTerminatingScopes(const Assembly &assembly, ArrayRef<LeafSummary> summaries) {
  auto isEndless = [&](uint32_t leaf) {
    Port::OwnerKind kind = assembly.parts[leaf].kind;
    return kind == Port::OwnerKind::Property ||
           (kind == Port::OwnerKind::Process && !summaries[leaf].hasEnd && !summaries[leaf].hasIdle);
  };
  DenseSet<uint32_t> servers;
  for (const auto &[number, leaves] : assembly.leafRangeOfScope)
    if (number != assembly.rootScope && all_of(seq(leaves.first, leaves.second), isEndless))
      servers.insert(number);
  return servers;
}

/// Groups the processes of the `servers` (nested compositions that never end) by the hidden actions that connect them.
/// Returns true if each group has a process that waits for an action that no server hides.
static bool allServersAwaitOuterAction(const DenseSet<uint32_t> &servers, const Composition &composition,
                                       ArrayRef<LeafOffers> leafOffers) {
  IntEqClasses connected(leafOffers.size());
  std::set<uint32_t> within, ready;
  for (const Composition::SystemPort &port : composition.systemPorts()) {
    if (!servers.contains(port.hidingScope) || leafOffers[port.leaf].isIdle)
      continue;
    within.insert(port.leaf);
    for (const Composition::SystemPorts &combination : port.portGroup->synchronizingSets)
      for (const Port *partner : is_contained(combination, &port) ? combination : Composition::SystemPorts())
        if (!leafOffers[partner->leaf].isIdle)
          connected.join(port.leaf, partner->leaf);
  }
  for (uint32_t leaf : within)
    for (const Offer &offer : leafOffers[leaf].offers)
      for (const Port *port : composition.portsOfAction(leaf, offer.label))
        if (port->ownerKind == Port::OwnerKind::Process && !servers.contains(port->hidingScope))
          ready.insert(connected.findLeader(leaf));
  return all_of(within, [&](uint32_t leaf) { return ready.contains(connected.findLeader(leaf)); });
}

/// Whether the port can never act again, because each of its synchronizations needs a leaf that has ended. Named steps
/// do not count as partners, and neither do two components that clear the same buffer.
static bool hasEndedPartner(const Composition::SystemPort &port, ArrayRef<LeafOffers> leafOffers) {
  auto hasEnded = [&](const Port *partner) { return !partner->isStepName && leafOffers[partner->leaf].hasEnded; };
  auto isComponent = [](const Port *one) { return one->ownerKind == Port::OwnerKind::Component; };
  return all_of(port.portGroup->synchronizingSets, [&](const Composition::SystemPorts &combination) {
    if (!is_contained(combination, &port))
      return true;
    if (!Composition::isBufferClearAction(combination) || none_of(combination, isComponent))
      return any_of(combination, hasEnded);
    bool hasClearer =
        isComponent(&port) || any_of(combination, [&](const Port *one) { return isComponent(one) && !hasEnded(one); });
    return !hasClearer || any_of(combination, [&](const Port *one) { return !isComponent(one) && hasEnded(one); });
  });
}

/// In a valid end state, each leaf is at its END, idle, or no longer needed. A leaf is no longer needed if it has no
/// END or idle state at all, some leaf has ended, and each of its actions also belongs to a leaf that has ended. A
/// component that uses shared variables, buffers or operations is always needed.
bool isValidEndState(const Assembly &assembly, const Composition &composition, ArrayRef<LeafSummary> summaries,
                     ArrayRef<LeafOffers> leafOffers) {
  auto rests = [](const LeafOffers &offers) { return offers.hasEnded || offers.isIdle; };
  if (all_of(leafOffers, rests))
    return !leafOffers.empty();
  if (none_of(leafOffers, std::mem_fn(&LeafOffers::hasEnded)))
    return false;
  for (auto [summary, offers] : zip(summaries, leafOffers))
    if (!rests(offers) && (summary.hasEnd || summary.hasIdle || summary.usesShared))
      return false;
  DenseSet<uint32_t> servers = nonTerminatingScopes(assembly, summaries);
  for (const Composition::SystemPort &port : composition.systemPorts()) {
    if (rests(leafOffers[port.leaf]) || servers.contains(port.hidingScope) ||
        (port.channel && !summaries[port.leaf].awaitedChannels.contains(port.originalName)))
      continue;
    if ((port.channel && port.channel->isBufferOrOperation()) || !hasEndedPartner(port, leafOffers))
      return false;
  }
  return allServersAwaitOuterAction(servers, composition, leafOffers);
}

/// A composition is only idle, and not at its END, if an idle part could still do an action that needs none of the
/// parts that have ended.
bool hasSystemEnded(const Composition &composition, ArrayRef<LeafSummary> summaries, ArrayRef<LeafOffers> leafOffers) {
  for (auto [summary, offers] : zip(summaries, leafOffers))
    if (summary.hasEnd && !offers.hasEnded)
      return false;
  return any_of(leafOffers, std::mem_fn(&LeafOffers::hasEnded)) &&
         all_of(composition.systemPorts(), [&](const Composition::SystemPort &port) {
           return !leafOffers[port.leaf].isIdle || hasEndedPartner(port, leafOffers);
         });
}

} // namespace tenon::reference
