//===- Endings.cpp - Whether a session has come to an end -----------------===//

#include "Endings.h"

#include "Surroundings.h"

#include "tenon/Core/Program/SharedMemory.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::logs {

static constexpr size_t MostStatesAroundEnd = 20'000;

/// The flags that start and join threads say no more than the locations of these do.
static std::vector<BitVector> liveDataOf(const ProgramSystem &system, uint32_t component) {
  std::vector<BitVector> live = liveVariables(system, component);
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.component != component && (variable.linksThreads || !system.components[variable.component].isShared))
      for (BitVector &at : live)
        at.reset(id);
  return live;
}

Endings::Endings(Subject &system)
    : subject(system), components(system.rules.components.size()), arbitrary(system.rules.width) {
  for (auto [number, own] : enumerate(components))
    own.live = liveDataOf(subject.programs, number);
  findStarts();
  for (auto [number, own] : enumerate(components)) {
    BitVector resting;
    for (auto [location, at] : zip(subject.programs.components[number].locations, subject.rules.components[number].at))
      resting.push_back(location.end || location.idle || at.isRetired);
    for (const Numbers &start : own.starts)
      resting.set(start.front());
    own.mayRest = subject.rules.leadingTo(number, std::move(resting));
  }
}

Numbers Endings::localState(uint32_t component, const Row &row) const {
  Numbers state{row[component]};
  for (VariableId id : components[component].live[row[component]].set_bits())
    for (unsigned slot = subject.rules.slots.slotOf(id); slot < subject.rules.slots.slotOf(id + 1); ++slot)
      if (!arbitrary[slot])
        state.push_back(row[slot]);
  return state;
}

void Endings::findStarts() {
  subject.stepper.omission = nullptr;
  std::vector<NodeRef> initial;
  for (const Row &row : subject.stepper.initialRows()) {
    initial.push_back(makeIntrusiveRefCnt<Node>(row));
    subject.keys.make(row, initial.back()->key);
    for (auto [slot, value] : enumerate(row))
      if (value == Open)
        arbitrary.set(slot);
  }
  auto addStart = [&](const NodeRef &node, const Row &row, bool) {
    // An action of --unlogged needs no event, but it still takes a session away from its start.
    for (const Node *earlier = node.get(); earlier; earlier = earlier->parent.get())
      if (earlier->step && subject.rules.of(*earlier->step).action)
        return;
    for (auto [number, own] : enumerate(components))
      own.starts.insert(localState(number, row));
  };
  knowsAllStarts = visitSurroundings(subject, initial, MostStatesAroundEnd, addStart) && !subject.stepper.omission;
}

Endings::Motion Endings::motionAt(const Row &row, bool isStable) {
  for (const StepRule *rule : rulesAt(subject.rules, row))
    if (isStable && !rule->action)
      subject.stepper.take(*rule, row, {}, [&](const Move &) { isStable = false; });
  if (!isStable)
    return Motion::Busy;
  return mayEventHappen(subject, row) ? Motion::Waiting : Motion::Halted;
}

/// A component that will take part in no more events also rests while the system waits for one. Before that, its silent
/// steps may fail or call for an event, and in a system that has halted it is deadlocked. Messages may be left over
/// there, since nobody can take them.
bool Endings::rests(const Row &row, Motion motion) const {
  return all_of(llvm::seq<uint32_t>(components.size()), [&](uint32_t number) {
    const Program &program = subject.programs.components[number];
    const Rules::OfComponent &own = subject.rules.components[number];
    if (program.isBuffer)
      return row[subject.rules.slots.slotOf(own.first)] == 0 || motion == Motion::Halted;
    const ProgramLocation &location = program.locations[row[number]];
    return location.end || location.idle || (motion == Motion::Waiting && own.at[row[number]].isRetired) ||
           components[number].starts.contains(localState(number, row));
  });
}

bool Endings::needsEvent(const Row &row) const {
  return any_of(llvm::seq<uint32_t>(components.size()),
                [&](uint32_t number) { return !components[number].mayRest[row[number]]; });
}

Ending Endings::of(ArrayRef<NodeRef> states) {
  std::vector<NodeRef> hopeful;
  Row row;
  for (const NodeRef &node : states) {
    node->unpack(row);
    if (node->breach || needsEvent(row))
      continue;
    if (rests(row, Motion::Busy))
      return Ending::Finished;
    hopeful.push_back(node);
  }
  subject.stepper.omission = nullptr;
  bool isFinished = false;
  auto visit = [&](const NodeRef &, const Row &next, bool isStable) {
    isFinished = isFinished || (!subject.watch.broken(next) && rests(next, motionAt(next, isStable)));
  };
  bool isComplete = visitSurroundings(subject, hopeful, MostStatesAroundEnd, visit, nullptr, /*followsWatchers=*/true);
  if (isFinished)
    return Ending::Finished;
  return isComplete && knowsAllStarts && !subject.stepper.omission ? Ending::Unfinished : Ending::Unknown;
}

} // namespace tenon::logs
