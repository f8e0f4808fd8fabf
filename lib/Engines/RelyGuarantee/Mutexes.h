//===- Mutexes.h - Who holds a mutex --------------------------------------===//
//
// A mutex does not know its holder, so each has further cells that say whether somebody holds it. Everybody has to
// free only what it holds, and may rely on that of the others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H

#include "Cells.h"

namespace tenon::rely {

enum class Holder {
  Subject,  ///< Any part of the subject. This is what `holds(m)` means.
  Programs, ///< A part without a contract.
  Mover,    ///< The copy that takes a step. This one and the next are no part of a state.
  Relier,   ///< The copy whose assumptions that step has to keep.
};

class Mutexes {
public:
  /// Adds the elements of a variable, and returns their cells for Holder::Subject.
  CellList add(const ProgramVariable &mutex, Cells &cells);

  const CellList &of(Holder holder) const { return held[static_cast<size_t>(holder)]; }
  Bdd holdsNone(Holder holder, llvm::ArrayRef<const Cell *> exceptLocks = {}) const;
  /// The steps after which it holds what they have taken, and no longer what they have freed.
  Bdd follows(Holder holder) const;
  /// The steps that free only what it holds.
  Bdd freesOnlyOwn(Holder holder) const;
  /// The steps that free nothing that the subject holds.
  Bdd sparesSubject() const;
  /// What the Mover or the Relier can hold beside the holders before it.
  Bdd isPossible(Holder copy) const;
  /// Makes a set of states say of the Mover that it also holds what the Relier did.
  Bdd withRelierAsMover(const Bdd &states) const;

private:
  Bdd holds(Holder holder, size_t mutex, Row row = Before) const { return of(holder)[mutex]->truth(row); }
  Bdd forAll(llvm::function_ref<Bdd(size_t)> condition) const;

  CellList locked;
  std::array<CellList, 4> held;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_MUTEXES_H
