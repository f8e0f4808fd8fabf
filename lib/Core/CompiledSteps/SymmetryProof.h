//===- SymmetryProof.h - Proving that a map of states is a symmetry -------===//
//
// If each step has a counterpart, and the map keeps violations and rest, then a state and its image are bisimilar, and
// a search may take one for the other (Ip and Dill, "Better verification through symmetry", 1996). The initial state
// need not be its own image. Nothing here trusts the way in which a candidate was found.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H

#include "SlotFormulas.h"
#include "StepReductions.h"

namespace tenon {

class SymmetryProof {
public:
  /// The arguments must outlive it.
  SymmetryProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers, SlotFormulas &owner);

  /// Whether the images are a permutation of like slots that keeps violations, rest, live variables and bounds.
  bool keepsPlaces(const StepSymmetry &symmetry) const;
  /// Whether the second step does to the image of each state what the first does to the state. The values of
  /// the inputs have images too. keepsPlaces() must hold.
  bool corresponds(llvm::ArrayRef<StepSymmetry::Image> images, llvm::ArrayRef<StepSymmetry::Image> inputs,
                   const StaticStep &step, const StaticStep &image);
  /// The formulas of the terms of a step, in the states within its bounds. The step must outlive them.
  TermFormulas formulasOf(const StaticStep &step);

  /// Keeps variables from being renamed where they are dead.
  void exemptDead(StepSymmetry &symmetry) const;
  /// The lines of StepSymmetry::description that say what moves with the threads.
  std::string describeData(const StepSymmetry &symmetry) const;

  /// Where a location goes, within the image of its component.
  Location imageOf(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;
  /// The variable that a slot after the locations belongs to.
  VariableId variableOf(unsigned slot) const { return owners[slot]; }
  /// The values of a slot of the system, or of an input of the step.
  SmallDomain domainOf(const StaticStep &step, unsigned slot) const;

  const std::vector<SmallDomain> domains; ///< By slot.

private:
  using Formula = SlotFormulas::Formula;

  bool keepsRest(llvm::ArrayRef<StepSymmetry::Image> images) const;
  bool keepsVariables(llvm::ArrayRef<StepSymmetry::Image> images, uint32_t component, Location location) const;
  bool movesAlike(llvm::ArrayRef<StepSymmetry::Image> images, const StaticStep &step, const StaticStep &image) const;
  bool isLiveAfter(const StaticStep &step, unsigned slot) const;
  Formula after(const StaticStep &step, TermFormulas &terms, unsigned slot);
  Formula renamed(const StepSymmetry::Image &image, SmallDomain domain, Formula value,
                  llvm::function_ref<Formula(unsigned)> valueOf);

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  SlotFormulas &formulas;
  RestRule rest;
  std::vector<VariableId> owners;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H
