//===- StateMap.h - Candidate symmetries of data --------------------------===//
//
// A guess says where the components go, and how the thread identities in each variable change. There are two sources of
// guesses, and SymmetryProof trusts neither. The constants of steps reveal identities in plain numbers, even where an
// index is computed. The declared types reveal them within records and containers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H

#include "DeclaredData.h"
#include "PlaceProof.h"

#include "tenon/Core/CompiledSteps/Asymmetry.h"

#include "llvm/ADT/IntEqClasses.h"

namespace tenon {

/// A candidate symmetry. It permutes the thread identities within each variable, re-sorts the variable's sets, and
/// moves the result to another variable.
struct StateMap {
  struct GuardedPermutation {
    size_t guessVariable; ///< The index of the Boolean guess variable that enables the permutation.
    SlotPermutation permutation;
  };
  std::vector<StepSymmetry::SlotImage>
      componentImages;                       ///< The image of each component and its locations, with the monitor last.
  std::vector<size_t> targetOfVariable = {}; ///< The declared variable that each declared variable is moved to.
  std::vector<std::vector<GuardedPermutation>> permutationsOfVariable = {};
};

/// The data about a system that all guesses at its symmetries share.
struct SymmetryContext {
  /// The arguments must outlive this object.
  SymmetryContext(const ProgramSystem &source, const StepPlan &given, const StepReductions &reductions);

  /// Returns a map that moves each variable with its component and permutes no values yet. Returns nullopt if a
  /// component and its image have different variables.
  std::optional<StateMap> stateMapFor(std::vector<StepSymmetry::SlotImage> images) const;
  /// Returns the symmetry that the map gives if only the permutations whose guess variables are true in `guess` apply.
  /// Returns nullopt if it fails PlaceProof::preservesLocations().
  std::optional<StepSymmetry> symmetryForGuess(const StateMap &map, llvm::ArrayRef<uint32_t> guess) const;
  /// Returns the names of the threads in a cycle of the permutation, as in "A and B" or "A, B, C".
  std::string describeThreadNames(llvm::ArrayRef<uint32_t> cycle) const;

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  /// The steps, with the first step of each spawned thread disabled. Threads are started one after the other, so they
  /// are alike only once all have started. The search applies no symmetry before that, so the proofs can ignore these
  /// steps.
  const std::vector<StaticStep> steps;
  const DeclaredData declaredData;
  const PlaceProof placeProof;
  /// The declared variables of each component.
  std::vector<std::vector<size_t>> variablesByComponent;
};

/// Returns the symmetries that are guessed from the constants of steps, and proved. The steps must have no binders or
/// choices.
std::vector<StepSymmetry> symmetriesByConstants(const SymmetryContext &subject, const Budget &budget);

/// The components that are instances of one definition.
using ThreadFamily = std::vector<uint32_t>;

/// Returns the symmetries that are guessed from the types of variables, and proved. Appends to `failures` the reason
/// for each pair of threads that could not be proved interchangeable.
std::vector<StepSymmetry> symmetriesByTypes(const SymmetryContext &subject, llvm::ArrayRef<ThreadFamily> families,
                                            std::vector<Asymmetry> &failures, const Budget &budget);

/// Returns the classes of components that the symmetries map to each other.
llvm::IntEqClasses orbitsUnder(const ProgramSystem &system, llvm::ArrayRef<StepSymmetry> symmetries);

/// Returns true if the program has a step of this statement.
bool hasStatementAt(const Program &program, llvm::SMRange wanted);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H
