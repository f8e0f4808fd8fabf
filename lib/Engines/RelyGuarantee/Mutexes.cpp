//===- Mutexes.cpp - Tracks who holds each mutex --------------------------===//

#include "Mutexes.h"

using namespace llvm;

namespace tenon::rely {

BddScalarList Mutexes::addMutex(const ProgramVariable &mutex, StateEncoding &encoding) {
  size_t first = lockedFlags.size();
  append_range(lockedFlags, encoding.scalarsOf(mutex));
  ProgramVariable ghost = mutex;
  for (BddScalarList &list : heldFlagsByHolder) {
    ghost.name += "'";
    encoding.placeInOrder(ghost, *encoding.orderPositionOf(mutex));
    append_range(list, encoding.scalarsOf(ghost));
  }
  return ArrayRef(heldFlagsOf(MutexHolder::Subject)).drop_front(first);
}

Bdd Mutexes::conjoinOverMutexes(function_ref<Bdd(size_t)> condition) const {
  std::vector<Bdd> parts(lockedFlags.size());
  for (size_t i = 0; i < parts.size(); ++i)
    parts[i] = condition(i);
  return conjunctionOf(std::move(parts));
}

Bdd Mutexes::holdsNone(MutexHolder holder, ArrayRef<const BddScalar *> exceptLocks) const {
  return conjoinOverMutexes(
      [&](size_t i) { return Bdd::constant(is_contained(exceptLocks, lockedFlags[i])) | ~holds(holder, i); });
}

Bdd Mutexes::updatesHeldFlags(MutexHolder holder) const {
  return conjoinOverMutexes([&](size_t i) {
    return holds(holder, i, After)
        .iff(lockedFlags[i]->unchangedRelation.ifThenElse(holds(holder, i), lockedFlags[i]->asBoolean(After)));
  });
}

Bdd Mutexes::unlocksOnlyHeld(MutexHolder holder) const {
  return conjoinOverMutexes([&](size_t i) {
    return lockedFlags[i]->asBoolean(Before).implies(lockedFlags[i]->asBoolean(After) | holds(holder, i));
  });
}

Bdd Mutexes::keepsSubjectLocks() const {
  return conjoinOverMutexes(
      [&](size_t i) { return holds(MutexHolder::Subject, i).implies(lockedFlags[i]->unchangedRelation); });
}

Bdd Mutexes::hasConsistentHeldFlags(MutexHolder copy) const {
  return conjoinOverMutexes([&](size_t i) {
    Bdd isTaken = holds(MutexHolder::ConcreteParts, i) |
                  (copy == MutexHolder::AssumingCopy ? holds(MutexHolder::SteppingCopy, i) : Bdd());
    return holds(copy, i).implies(holds(MutexHolder::Subject, i).without(isTaken));
  });
}

Bdd Mutexes::mergeAssumingIntoStepping(const Bdd &states) const {
  Bdd united = conjoinOverMutexes([&](size_t i) {
    return holds(MutexHolder::SteppingCopy, i, After)
        .iff(holds(MutexHolder::SteppingCopy, i) | holds(MutexHolder::AssumingCopy, i));
  });
  return states
      .andExists(bitCubeOf(heldFlagsOf(MutexHolder::SteppingCopy), Before) &
                     bitCubeOf(heldFlagsOf(MutexHolder::AssumingCopy), Before),
                 united)
      .movedToFrame(Before);
}

} // namespace tenon::rely
