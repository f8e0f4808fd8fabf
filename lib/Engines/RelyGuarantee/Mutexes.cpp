//===- Mutexes.cpp - Tracks who holds each mutex --------------------------===//

#include "Mutexes.h"

using namespace llvm;

namespace tenon::rely {

CellList Mutexes::add(const ProgramVariable &mutex, Cells &cells) {
  size_t first = locked.size();
  append_range(locked, cells.of(mutex));
  ProgramVariable ghost = mutex;
  for (CellList &list : held) {
    ghost.name += "'";
    cells.place(ghost, *cells.placementOf(mutex));
    append_range(list, cells.of(ghost));
  }
  return ArrayRef(of(Holder::Subject)).drop_front(first);
}

Bdd Mutexes::forAll(function_ref<Bdd(size_t)> condition) const {
  std::vector<Bdd> parts(locked.size());
  for (size_t i = 0; i < parts.size(); ++i)
    parts[i] = condition(i);
  return allOf(std::move(parts));
}

Bdd Mutexes::holdsNone(Holder holder, ArrayRef<const Cell *> exceptLocks) const {
  return forAll([&](size_t i) { return Bdd::of(is_contained(exceptLocks, locked[i])) | ~holds(holder, i); });
}

Bdd Mutexes::tracksHeldMutexes(Holder holder) const {
  return forAll([&](size_t i) {
    return holds(holder, i, After).iff(locked[i]->unchanged.ifThenElse(holds(holder, i), locked[i]->truth(After)));
  });
}

Bdd Mutexes::unlocksOnlyOwn(Holder holder) const {
  return forAll([&](size_t i) { return locked[i]->truth(Before).implies(locked[i]->truth(After) | holds(holder, i)); });
}

Bdd Mutexes::keepsSubjectLocks() const {
  return forAll([&](size_t i) { return holds(Holder::Subject, i).implies(locked[i]->unchanged); });
}

Bdd Mutexes::isPossible(Holder copy) const {
  return forAll([&](size_t i) {
    Bdd isTaken = holds(Holder::Programs, i) | (copy == Holder::Relier ? holds(Holder::Mover, i) : Bdd());
    return holds(copy, i).implies(holds(Holder::Subject, i).without(isTaken));
  });
}

Bdd Mutexes::withRelierAsMover(const Bdd &states) const {
  Bdd united = forAll(
      [&](size_t i) { return holds(Holder::Mover, i, After).iff(holds(Holder::Mover, i) | holds(Holder::Relier, i)); });
  return states.andExists(bitsOf(of(Holder::Mover), Before) & bitsOf(of(Holder::Relier), Before), united)
      .movedToRow(Before);
}

} // namespace tenon::rely
