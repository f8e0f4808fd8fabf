//===- Mutexes.h - Tracks who holds each mutex ----------------------------===//
//
// A mutex does not record its holder, so each gets extra cells that say whether a given Holder has it. Every part must
// unlock only what it holds, and may rely on the others to do the same.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H

#include "Cells.h"

namespace tenon::rely {

enum class Holder {
  Subject,  ///< Any part of the subject. This is what `holds(m)` means.
  Programs, ///< A part without a contract.
  Mover,    ///< The copy that takes a step. The cells of Mover and Relier are not part of a state.
  Relier,   ///< The copy whose assumptions that step must satisfy.
};

class Mutexes {
public:
  /// Adds the elements of a variable, and returns their cells for Holder::Subject.
  CellList add(const ProgramVariable &mutex, Cells &cells);

  const CellList &of(Holder holder) const { return held[static_cast<size_t>(holder)]; }
  Bdd holdsNone(Holder holder, llvm::ArrayRef<const Cell *> exceptLocks = {}) const;
  /// Returns the steps after which `holder` has the mutexes that the step locked, and no longer those that it unlocked.
  Bdd tracksHeldMutexes(Holder holder) const;
  /// Returns the steps that unlock only mutexes that `holder` has.
  Bdd unlocksOnlyOwn(Holder holder) const;
  /// Returns the steps that unlock no mutex that the subject holds.
  Bdd keepsSubjectLocks() const;
  /// Returns the condition that the Mover or Relier holds only mutexes that the subject has and no earlier Holder does.
  Bdd isPossible(Holder copy) const;
  /// Returns the states with the Relier's mutexes added to the Mover's.
  Bdd withRelierAsMover(const Bdd &states) const;

private:
  Bdd holds(Holder holder, size_t mutex, Row row = Before) const { return of(holder)[mutex]->truth(row); }
  Bdd forAll(llvm::function_ref<Bdd(size_t)> condition) const;

  CellList locked;
  std::array<CellList, 4> held;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
