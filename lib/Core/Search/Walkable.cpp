//===- Walkable.cpp - A system in one state at a time ---------------------===//

#include "tenon/Core/Search/Walkable.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

namespace tenon {

void Walkable::addSlots(size_t count) {
  slotValues.resize(slotValues.size() + count);
}

void Walkable::writeSlot(uint32_t slot, uint32_t value) {
  stateHash ^= hashOf(slot, slotValues[slot]) ^ hashOf(slot, value);
  slotValues[slot] = value;
  // Once the list of changed slots is long, replace it by a list of all slots. It would otherwise grow forever when
  // paths are only replayed, since nothing clears it then.
  if (dirtySlots.size() >= 2 * slotValues.size()) {
    dirtySlots.resize(slotValues.size());
    std::iota(dirtySlots.begin(), dirtySlots.end(), 0);
  }
  dirtySlots.push_back(slot);
  countWork(7);
}

void Walkable::setSlot(uint32_t slot, uint32_t value) {
  if (slotValues[slot] == value)
    return;
  lastMoveChanges.push_back({slot, slotValues[slot]});
  writeSlot(slot, value);
}

bool Walkable::tryMove(Move move) {
  lastMoveChanges.clear();
  countWork(16);
  return !failed && apply(move);
}

void Walkable::undo() {
  for (Change change : lastMoveChanges)
    writeSlot(change.slot, change.oldValue);
  lastMoveChanges.clear();
  failed = false;
}

void Walkable::load(const State &other) {
  for (uint32_t slot = 0; slot < slotValues.size(); ++slot)
    if (slotValues[slot] != other[slot])
      writeSlot(slot, other[slot]);
  countWork(10 + slotValues.size());
  lastMoveChanges.clear();
  failed = false;
}

void Walkable::restart() {
  load(State(slotValues.size()));
}

uint64_t Walkable::takeOption(uint64_t &choice, uint64_t count) {
  if (count == 1)
    return 0;
  if (choice < RandomChoice)
    return std::exchange(choice, choice / count) % count;
  choice = splitMix64(choice) | RandomChoice;
  return choice % count;
}

Budget::Limit Walkable::chargeBudget() {
  meter.poll();
  return meter.limit();
}

} // namespace tenon
