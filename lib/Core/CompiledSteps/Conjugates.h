//===- Conjugates.h - Deriving symmetries by conjugation ------------------===//
//
// If a rotation R and the swap X of two neighbors are symmetries, then so is the conjugate: R, then X, then the inverse
// of R. That is the swap of the preceding pair, so two proofs give all swaps in a family of threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H

#include "StateMap.h"

namespace tenon {

class Conjugates {
public:
  /// The rotation and its map must have been proved, and must outlive this object.
  Conjugates(const StepSymmetry &rotation, const StateMap &map);

  /// Returns true if the rotation and the swap compose like the permutations that their sites were made for. For that,
  /// both must move each variable to one with the same unknowns, and the rotation's full cycle must be the identity.
  bool appliesTo(const StateMap &exchange) const;
  /// Given the places or the counterparts of a swap, these two return those of the preceding swap.
  std::vector<StepSymmetry::Image> placesOfPrecedingSwap(llvm::ArrayRef<StepSymmetry::Image> places) const;
  StepSymmetry::Counterparts counterpartsOfPreceding(const StepSymmetry::Counterparts &counterparts) const;

private:
  const StepSymmetry &rotation;
  const StateMap &map;
  /// The places and counterparts of the inverse rotation, which is its last power before the identity.
  std::vector<StepSymmetry::Image> inversePlaces;
  StepSymmetry::Counterparts inverseCounterparts;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H
