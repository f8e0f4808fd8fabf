//===- tenon/Core/CompiledSteps/ListRoom.h - States with room for short lists -===//
//
// A search costs by the members that lists and sets have, and not by their capacity, if its states have room for only a
// few, and it begins again when that is too little. The proofs by contracts and for every N do the same. They take the
// spare places for constants, and have to show that no step needs one.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_LISTROOM_H
#define TENON_CORE_COMPILEDSTEPS_LISTROOM_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

namespace tenon {

/// The elements of a variable that belong to later items of a sequence than the first `listLength`. While no sequence
/// is longer, they have the variable's leastValue(). There are none if `listLength` is 0.
llvm::BitVector spareElementsOf(const ProgramVariable &variable, unsigned listLength);

/// The StepPlan::room and the StepPasses::longestList of one attempt after the other.
class ListRoom {
public:
  /// With a `first` of 0, states have room for the whole capacity.
  explicit ListRoom(unsigned first = 8) : room{first, first} {}

  StateRoom ofStates() const { return room; }
  /// The longest list that a proof of symmetry has to cover. It is 0 if that is the capacity.
  unsigned lengthInProofs() const { return proved; }

  /// Whether guessLengths() has not been called yet, and can save much.
  bool lacksGuessFor(const ProgramSystem &system) const;
  /// Fits states and proofs to the lengths that lists get on a few walks by these steps, on which no search may run.
  void guessLengths(const ProgramSystem &system, CompiledSteps &steps);

  /// Makes more room if a list may have outgrown the states of these steps or the proofs of their plan. It says whether
  /// it has. If the steps rest on such proofs, they have to be planned anew.
  bool growsFor(const CompiledSteps &steps);
  /// Makes more room for a proof that a list may have outgrown. No list has a greater capacity than this.
  /// If the work of the attempts `growsSteeply`, a spare place costs more than another attempt, so it adds only one.
  void growTowards(unsigned capacity, bool growsSteeply = false);

private:
  StateRoom room;
  unsigned proved = 0;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_LISTROOM_H
