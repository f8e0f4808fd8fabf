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

  /// Returns true if conjugating the swap `exchange` by the rotation gives the swap of the preceding pair. Both maps
  /// must move each variable to one with the same guess variables, and a full turn of the rotation must be the
  /// identity.
  bool appliesTo(const StateMap &exchange) const;
  /// Given the component images of a swap of adjacent threads, returns those of the swap of the preceding pair. The
  /// next function does the same for the counterparts of steps.
  std::vector<StepSymmetry::SlotImage> imagesOfPrecedingSwap(llvm::ArrayRef<StepSymmetry::SlotImage> places) const;
  StepSymmetry::Counterparts counterpartsOfPrecedingSwap(const StepSymmetry::Counterparts &counterparts) const;

private:
  const StepSymmetry &rotation;
  const StateMap &rotationMap;
  /// The component images and step counterparts of the inverse rotation, computed as a power of the rotation.
  std::vector<StepSymmetry::SlotImage> inverseComponentImages;
  StepSymmetry::Counterparts inverseCounterparts;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H
