//===- Conjugates.h - Symmetries that follow from others ------------------===//
//
// If a rotation R and the exchange X of two neighbors are symmetries, then so is R, then X, then R backwards. That is
// the exchange of the two before them, so two proofs give all exchanges of a family.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H

#include "StateMap.h"

namespace tenon {

class Conjugates {
public:
  /// The rotation and its map must be proved, and outlive this.
  Conjugates(const StepSymmetry &rotation, const StateMap &map);

  /// Whether the rotation and an exchange act as the permutations do for which their sites were made. For that, both
  /// must move each variable to one with the same unknowns, and the rotation must come full circle.
  bool applyTo(const StateMap &exchange) const;
  /// The places and the counterparts of the exchange that comes before the one with these.
  std::vector<StepSymmetry::Image> placesBefore(llvm::ArrayRef<StepSymmetry::Image> places) const;
  StepSymmetry::Counterparts counterpartsBefore(const StepSymmetry::Counterparts &counterparts) const;

private:
  const StepSymmetry &rotation;
  const StateMap &map;
  /// These belong to the last power of the rotation before the full circle.
  std::vector<StepSymmetry::Image> placesBack;
  StepSymmetry::Counterparts counterpartsBack;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CONJUGATES_H
