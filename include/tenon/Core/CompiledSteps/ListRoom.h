//===- tenon/Core/CompiledSteps/ListRoom.h - Reserving state space for short lists -===//
//
// States reserve space for only a few items of each list or set, and the search restarts with more if that is too
// little. So its cost depends on the actual lengths, and not on the declared capacities. The proofs by contracts and
// for every N do the same: they treat the spare elements as constants, and must show that no step needs one.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_LISTROOM_H
#define TENON_CORE_COMPILEDSTEPS_LISTROOM_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

namespace tenon {

/// Returns the elements of a variable that belong to list items beyond the first `listLength`. They hold the variable's
/// valueNearestZero() as long as no list is longer. The result is empty if `listLength` is 0.
llvm::BitVector elementsBeyondLength(const ProgramVariable &variable, unsigned listLength);

/// Chooses StepPlan::reservedCapacity and StepPasses::maxListLengthInProofs for successive attempts at a search.
class ListRoom {
public:
  /// `first` is the number of items that states reserve for each container in the first attempt. 0 means full capacity.
  explicit ListRoom(unsigned first = 8) : capacityInStates{first, first} {}

  ReservedCapacity reservedCapacity() const { return capacityInStates; }
  /// Returns the greatest list length that a symmetry proof must cover, or 0 for the full capacity.
  unsigned maxLengthInProofs() const { return proofLengthLimit; }

  /// Returns true if guessLengths() has not been called yet, and the system has lists with a large capacity.
  bool needsLengthGuess(const ProgramSystem &system) const;
  /// Sizes states and proofs for the list lengths seen on a few random walks. No search may run on `steps` meanwhile.
  void guessLengths(const ProgramSystem &system, CompiledSteps &steps);

  /// Raises the length limits if a list may have exceeded the space in the states of `steps`, or the length for which
  /// their symmetries were proved. Returns true if so. Steps that rely on such proofs must then be planned again.
  bool growIfOutgrown(const CompiledSteps &steps);
  /// Raises the list length after a proof has failed, possibly because a list got longer. `capacity` is the greatest
  /// capacity of any list. With `growsSteeply`, an unused element costs more than another attempt, so only one is
  /// added.
  void growForNextProof(unsigned capacity, bool growsSteeply = false);

private:
  ReservedCapacity capacityInStates;
  unsigned proofLengthLimit = 0;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_LISTROOM_H
