//===- Races.cpp - Data races ---------------------------------------------===//
//
// The rules that this file implements are in docs/semantics.md.
//
// An access is atomic within any construct that is evaluated in one step, such as an operation, a guard or the head of
// a `choose`. The partners in one step do not race with each other.
//
//===----------------------------------------------------------------------===//

#include "Races.h"

using namespace llvm;

namespace tenon::reference {

/// Truncates an address at the first list, option or union on its path, since each counts as one memory location.
static VariableAddress truncateAtContainer(VariableAddress address) {
  size_t depth = 0;
  for (const Type *type = address.type; depth < address.path.size() && type->shape == Type::Shape::Plain; ++depth)
    type = &type->part(address.path[depth]);
  address.path.resize(depth);
  return address;
}

/// Whether an address is the member named `order` of a library type. Reads of that member never count as atomic, so
/// that an `add` that raises a wait group from 0 races with a `wait`.
static bool isLibraryOrderMember(const VariableAddress &address) {
  const Type *type = address.type;
  for (uint32_t position : address.path) {
    if (!type->libraryTypeName.empty())
      return type->memberNames[position] == "order";
    type = &type->part(position);
  }
  return false;
}

void Machine::recordAccess(const Lvalue &place, bool isWrite) {
  if (!recordsAccesses || place.address.leaf != VariableAddress::SharedLeaf || isInfeasible ||
      (hasFailed && !place.isInContainer))
    return;
  // Mutexes, condition variables, shared channels and the internal variables of `spawn` and `join` never race.
  const ast::Identifier &variable = *place.address.name;
  if (file().isMutex(variable.name) || &place.address.type->innermostElement() == &file().conditionVariableType() ||
      file().queueChannelsByName.contains(variable.name) || !variable.range.isValid())
    return;
  accesses.push_back({truncateAtContainer(place.address), isWrite,
                      (isAtomic() || isInAtomicUpdate) && (isWrite || !isLibraryOrderMember(place.address))});
  if (!isWrite && !failsUnlessCut)
    foundPaths->sharedReads.push_back(accesses.back());
}

void addReadsOfNamedSteps(StepPaths &paths) {
  for (const Machine &machine : paths.waitingMachines) {
    if (paths.addressToInitialize || !machine.thread.frames.back().asStatement<ast::AtomicStatement>())
      continue;
    StepPaths rest = machine.resume({});
    append_range(paths.sharedReads, rest.sharedReads);
    paths.addressToInitialize = rest.addressToInitialize;
  }
}

static bool areInConflict(const Access &a, const Access &b) {
  return a.address.name == b.address.name && (a.isWrite || b.isWrite) && !(a.isAtomic && b.isAtomic) &&
         all_of(zip(a.address.path, b.address.path), [](auto pair) { return std::get<0>(pair) == std::get<1>(pair); });
}

namespace {

/// The shared accesses that one leaf, or several synchronized leaves, can make in the next step.
struct NextAccesses {
  SmallVector<uint32_t, 2> leaves;
  std::vector<Access> accesses;

  bool raceWith(const NextAccesses &other) const {
    return std::ranges::find_first_of(leaves, other.leaves) == leaves.end() &&
           std::ranges::find_first_of(accesses, other.accesses, areInConflict) != accesses.end();
  }
};

} // namespace

/// Returns the accesses of a combined step, or nullopt if a participant fails. If the step cannot complete, only its
/// reads count.
static std::optional<NextAccesses> accessesIn(const CombinedStep &jointStep) {
  auto onlyReads = [](const CombinedStep::Participant &part) { return part.outcome.isUnfinished; };
  auto isAnswer = [](const CombinedStep::Participant &part) { return part.offer->kind == Offer::Kind::AnswerCall; };
  bool isStep = none_of(jointStep.participants, onlyReads);
  // An operation's body runs before its caller continues, and a channel's writer finishes before the reader.
  auto comesFirst = [&](const CombinedStep::Participant &part) {
    return isAnswer(part) || part.offer->kind == Offer::Kind::Write;
  };
  bool isFirstDone = none_of(jointStep.participants, [&](const CombinedStep::Participant &part) {
    return comesFirst(part) && onlyReads(part);
  });
  NextAccesses next;
  for (const CombinedStep::Participant &part : jointStep.participants) {
    if (!onlyReads(part) && (part.outcome.hasFailed || part.outcome.failsUnlessCut))
      return std::nullopt;
    // An operation's accesses count as the caller's, so they can race with the next access of the providing component.
    if (!isAnswer(part))
      next.leaves.push_back(part.leaf);
    if (isStep || (onlyReads(part) && (isFirstDone || comesFirst(part))))
      append_range(next.accesses, part.outcome.accesses);
  }
  return next;
}

/// A thread's next accesses are those of each step that is enabled and does not fail, plus the reads that it makes
/// before it waits or fails. Reads after a communication count only if all partners arrive there, and the partners that
/// run earlier finish their parts.
bool hasDataRace(ArrayRef<LeafOffers> leafOffers, const CombinedSteps &jointSteps) {
  std::vector<NextAccesses> all;
  for (uint32_t leaf = 0; leaf < leafOffers.size(); ++leaf)
    all.push_back({{leaf}, leafOffers[leaf].sharedReads});
  for (const CombinedStep &jointStep :
       concat<const CombinedStep>(jointSteps.completedSteps, jointSteps.unfinishedSteps))
    if (std::optional<NextAccesses> next = accessesIn(jointStep))
      all.push_back(std::move(*next));
  return std::ranges::find_first_of(all, all, &NextAccesses::raceWith) != all.end();
}

} // namespace tenon::reference
