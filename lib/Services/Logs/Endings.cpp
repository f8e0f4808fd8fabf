//===- Endings.cpp - Whether a session has come to an end -----------------===//

#include "Endings.h"

#include "Surroundings.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::logs {

static constexpr size_t MostStatesAroundEnd = 20'000;

Endings::Endings(Subject &system)
    : subject(system), components(system.rules.components.size()), arbitrary(system.rules.width) {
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
  const Rules::OfComponent &own = subject.rules.components[component];
  Numbers state{row[component]};
  for (VariableId id = own.first; id < own.end; ++id)
    for (unsigned slot = subject.rules.slots.slotOf(id); slot < subject.rules.slots.slotOf(id + 1); ++slot)
      if (own.at[row[component]].live[id - own.first] && !arbitrary[slot])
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

/// A component that will take part in no more events may still have silent steps that make another one do so. So it
/// rests only in a stable state.
bool Endings::rests(const Row &row, bool isStable) const {
  return all_of(llvm::seq<uint32_t>(components.size()), [&](uint32_t number) {
    const Program &program = subject.programs.components[number];
    const Rules::OfComponent &own = subject.rules.components[number];
    if (program.isBuffer)
      return row[subject.rules.slots.slotOf(own.first)] == 0;
    const ProgramLocation &location = program.locations[row[number]];
    return location.end || location.idle || (isStable && own.at[row[number]].isRetired) ||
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
    if (rests(row, /*isStable=*/false))
      return Ending::Finished;
    hopeful.push_back(node);
  }
  subject.stepper.omission = nullptr;
  bool isFinished = false;
  bool isComplete =
      visitSurroundings(subject, hopeful, MostStatesAroundEnd,
                        [&](const NodeRef &, const Row &next, bool isStable) { isFinished |= rests(next, isStable); });
  if (isFinished)
    return Ending::Finished;
  return isComplete && knowsAllStarts && !subject.stepper.omission ? Ending::Unfinished : Ending::Unknown;
}

} // namespace tenon::logs
