//===- PlaceProof.h - Checking that a symmetry preserves locations --------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H

#include "StepReductions.h"

namespace tenon {

class PlaceProof {
public:
  /// The arguments must outlive this object.
  PlaceProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers);

  /// Returns true if the symmetry's slot images are a permutation of the states that preserves violations, valid end
  /// states, live variables and the bounds of counters.
  bool preservesLocations(const StepSymmetry &symmetry) const;
  /// Adds exemptions to the symmetry, so that it does not rename the value of a variable where the variable is dead.
  void exemptDeadVariables(StepSymmetry &symmetry) const;
  /// Returns the lines of StepSymmetry::description that say what data moves with the threads.
  std::string describeMovedData(const StepSymmetry &symmetry) const;
  /// Returns the location that a symmetry maps `location` to. The result belongs to the image of `component`.
  Location imageOf(llvm::ArrayRef<StepSymmetry::SlotImage> images, uint32_t component, Location location) const;
  /// Returns the variable that a slot belongs to. The slot must not be a location.
  VariableId variableOf(unsigned slot) const { return variableOfSlot[slot]; }

  const std::vector<SmallDomain> slotDomains;

private:
  bool preservesEndStates(llvm::ArrayRef<StepSymmetry::SlotImage> images) const;
  bool preservesLiveVariables(llvm::ArrayRef<StepSymmetry::SlotImage> images, uint32_t component,
                              Location location) const;

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  RestRule validEndRule;
  std::vector<VariableId> variableOfSlot;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEPROOF_H
