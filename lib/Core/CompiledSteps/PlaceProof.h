//===- PlaceProof.h - What a symmetry must keep beside the steps ----------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H

#include "StepReductions.h"

namespace tenon {

class PlaceProof {
public:
  /// The arguments must outlive it.
  PlaceProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers);

  /// Whether the images permute the states, and keep violations, rest, live variables and bounds.
  bool keepsPlaces(const StepSymmetry &symmetry) const;
  /// Keeps variables from being renamed where they are dead.
  void exemptDead(StepSymmetry &symmetry) const;
  /// The lines of StepSymmetry::description that say what moves with the threads.
  std::string describeData(const StepSymmetry &symmetry) const;
  /// Where a location goes, within the image of its component.
  Location imageOf(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;
  /// The variable that a slot after the locations belongs to.
  VariableId variableOf(unsigned slot) const { return owners[slot]; }

  const std::vector<SmallDomain> domains; ///< By slot.

private:
  bool keepsRest(llvm::ArrayRef<StepSymmetry::Image> images) const;
  bool keepsVariables(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  RestRule rest;
  std::vector<VariableId> owners;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
