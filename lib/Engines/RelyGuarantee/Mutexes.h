//===- Mutexes.h - Tracks who holds each mutex ----------------------------===//
//
// A mutex does not record its holder, so each mutex gets ghost variables that say whether a given MutexHolder has it. Every thread must unlock only what it holds, and may rely on the others to do the same.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H

#include "Cells.h"

namespace tenon::rely {

enum class Holder {
  Subject, ///< Any thread of the checked system or definition. This is what `holds(m)` means.
  Programs, ///< Any thread that is not replaced by a contract.
  Mover, ///< The contract instance that takes a step. The ghost variables of SteppingCopy and AssumingCopy are not part of a state.
  Relier, ///< The contract instance whose assumptions the current step must satisfy.
};

class Mutexes {
public:
  /// Registers a mutex or an array of mutexes, and returns its ghost variables for MutexHolder::Subject.
  CellList add(const ProgramVariable &mutex, Cells &cells);

  const CellList &of(Holder holder) const { return held[static_cast<size_t>(holder)]; }
  Bdd holdsNone(Holder holder, llvm::ArrayRef<const Cell *> exceptLocks = {}) const;
  /// Returns the steps that update the ghost variables of `holder`: it gains the mutexes that the step locks, and loses those that the step unlocks.
  Bdd tracksHeldMutexes(Holder holder) const;
  /// Returns the steps that unlock only mutexes that `holder` has.
  Bdd unlocksOnlyOwn(Holder holder) const;
  /// Returns the steps that unlock no mutex that the subject holds.
  Bdd keepsSubjectLocks() const;
  /// Returns the condition that `copy` (SteppingCopy or AssumingCopy) holds only mutexes that the subject holds, and none that ConcreteParts holds. AssumingCopy must not share one with SteppingCopy either.
  Bdd isPossible(Holder copy) const;
  /// Returns `states` with the mutexes of AssumingCopy transferred to SteppingCopy.
  Bdd withRelierAsMover(const Bdd &states) const;

private:
  Bdd holds(Holder holder, size_t mutex, Row row = Before) const { return of(holder)[mutex]->truth(row); }
  Bdd forAll(llvm::function_ref<Bdd(size_t)> condition) const;

  CellList locked;
  std::array<CellList, 4> held;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
