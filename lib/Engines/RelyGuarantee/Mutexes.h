//===- Mutexes.h - Tracks who holds each mutex ----------------------------===//
//
// A mutex does not record its holder, so each mutex gets ghost variables that say whether a given MutexHolder has it.
// Every thread must unlock only what it holds, and may rely on the others to do the same.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H

#include "StateEncoding.h"

namespace tenon::rely {

enum class MutexHolder {
  Subject,       ///< Any thread of the checked system or definition. This is what `holds(m)` means.
  ConcreteParts, ///< Any thread that is not replaced by a contract.
  SteppingCopy,  ///< The contract instance that takes a step. The ghost variables of SteppingCopy and AssumingCopy are
                 ///< not part of a state.
  AssumingCopy,  ///< The contract instance whose assumptions the current step must satisfy.
};

class Mutexes {
public:
  /// Registers a mutex or an array of mutexes, and returns its ghost variables for MutexHolder::Subject.
  BddScalarList addMutex(const ProgramVariable &mutex, StateEncoding &encoding);

  const BddScalarList &heldFlagsOf(MutexHolder holder) const { return heldFlagsByHolder[static_cast<size_t>(holder)]; }
  Bdd holdsNone(MutexHolder holder, llvm::ArrayRef<const BddScalar *> exceptLocks = {}) const;
  /// Returns the steps that update the ghost variables of `holder`: it gains the mutexes that the step locks, and loses
  /// those that the step unlocks.
  Bdd updatesHeldFlags(MutexHolder holder) const;
  /// Returns the steps that unlock only mutexes that `holder` has.
  Bdd unlocksOnlyHeld(MutexHolder holder) const;
  /// Returns the steps that unlock no mutex that the subject holds.
  Bdd keepsSubjectLocks() const;
  /// Returns the condition that `copy` (SteppingCopy or AssumingCopy) holds only mutexes that the subject holds, and
  /// none that ConcreteParts holds. AssumingCopy must not share one with SteppingCopy either.
  Bdd hasConsistentHeldFlags(MutexHolder copy) const;
  /// Returns `states` with the mutexes of AssumingCopy transferred to SteppingCopy.
  Bdd mergeAssumingIntoStepping(const Bdd &states) const;

private:
  Bdd holds(MutexHolder holder, size_t mutex, TimeFrame frame = Before) const {
    return heldFlagsOf(holder)[mutex]->asBoolean(frame);
  }
  Bdd conjoinOverMutexes(llvm::function_ref<Bdd(size_t)> condition) const;

  BddScalarList lockedFlags;
  std::array<BddScalarList, 4> heldFlagsByHolder;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
