//===- Walkable.cpp - A system in one state at a time ---------------------===//

#include "tenon/Core/Search/Walkable.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

namespace tenon {

void Walkable::addCells(size_t count) {
  cells.resize(cells.size() + count);
}

void Walkable::write(uint32_t cell, uint32_t value) {
  cellHash ^= hashOf(cell, cells[cell]) ^ hashOf(cell, value);
  cells[cell] = value;
  // Once the list of changed slots is long, replace it by a list of all slots. It would otherwise grow forever when paths are only replayed, since nothing clears it then.
  if (changedCells.size() >= 2 * cells.size()) {
    changedCells.resize(cells.size());
    std::iota(changedCells.begin(), changedCells.end(), 0);
  }
  changedCells.push_back(cell);
  count(7);
}

void Walkable::set(uint32_t cell, uint32_t value) {
  if (cells[cell] == value)
    return;
  changed.push_back({cell, cells[cell]});
  write(cell, value);
}

bool Walkable::take(Move move) {
  changed.clear();
  count(16);
  return !failed && apply(move);
}

void Walkable::undo() {
  for (Change change : changed)
    write(change.cell, change.before);
  changed.clear();
  failed = false;
}

void Walkable::load(const State &other) {
  for (uint32_t cell = 0; cell < cells.size(); ++cell)
    if (cells[cell] != other[cell])
      write(cell, other[cell]);
  count(10 + cells.size());
  changed.clear();
  failed = false;
}

void Walkable::restart() {
  load(State(cells.size()));
}

uint64_t Walkable::pick(uint64_t &choice, uint64_t count) {
  if (count == 1)
    return 0;
  if (choice < RandomChoice)
    return std::exchange(choice, choice / count) % count;
  choice = splitMix64(choice) | RandomChoice;
  return choice % count;
}

Budget::Limit Walkable::report() {
  meter.poll();
  return meter.limit();
}

} // namespace tenon
