//===- PlaceProof.h - Checking that a symmetry preserves locations --------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H

#include "StepReductions.h"

namespace tenon {

class PlaceProof {
public:
  /// The arguments must outlive this object.
  PlaceProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers);

  /// Returns true if the images permute the states, and preserve violations, valid end states, live variables and
  /// bounds.
  bool preservesLocations(const StepSymmetry &symmetry) const;
  /// Keeps variables from being renamed where they are dead.
  void exemptDeadVariables(StepSymmetry &symmetry) const;
  /// Returns the lines of StepSymmetry::description that say what data moves with the threads.
  std::string describeData(const StepSymmetry &symmetry) const;
  /// Returns the image of a location, which lies in the image of its component.
  Location imageOf(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;
  /// Returns the variable that a slot belongs to. The slot must not be a location.
  VariableId variableOf(unsigned slot) const { return owners[slot]; }

  const std::vector<SmallDomain> domains; ///< The domain of each slot.

private:
  bool preservesEndStates(llvm::ArrayRef<StepSymmetry::Image> images) const;
  bool preservesVariables(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  RestRule rest;
  std::vector<VariableId> owners;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
