//===- StateMap.h - Guesses at a symmetry of data -------------------------===//
//
// A guess says where the components go, and what becomes of the identities in each variable. There are two sources of
// guesses, and SymmetryProof trusts neither. The constants of steps show identities in plain numbers, also where an
// index is computed. The declared types show them within records and containers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H

#include "DeclaredData.h"
#include "PlaceProof.h"

#include "tenon/Core/CompiledSteps/Asymmetry.h"

#include "llvm/ADT/IntEqClasses.h"

namespace tenon {

/// A map of states. It permutes identities within each variable, sorts its sets again, and moves it to its target.
struct StateMap {
  struct Site {
    size_t unknown; ///< The change takes place if the wire with this number is true.
    SiteChange change;
  };
  std::vector<StepSymmetry::Image> places; ///< As in a PlaceMatch.
  std::vector<size_t> targets = {};        ///< By declared variable, as are the sites.
  std::vector<std::vector<Site>> sites = {};
};

/// What is known of a system before any guess.
struct SymmetrySubject {
  /// The arguments must outlive it.
  SymmetrySubject(const ProgramSystem &source, const StepPlan &given, const StepReductions &reductions);

  /// A map that moves each variable with its component, and has no sites yet. There is none if the variables differ.
  std::optional<StateMap> mapFor(std::vector<StepSymmetry::Image> images) const;
  /// The images of the slots, with the sites whose unknowns are not 0 in `guess`. There are none if the map does not
  /// keep what PlaceProof::keepsPlaces() asks for.
  std::optional<StepSymmetry> imagesUnder(const StateMap &map, llvm::ArrayRef<uint32_t> guess) const;
  /// The names of threads that change places, as in "A and B" or "A, B, C".
  std::string namesOf(llvm::ArrayRef<uint32_t> cycle) const;

  /// The values of a slot with more are never renamed.
  static constexpr uint64_t MaxRenamedValues = 1024;

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  /// Threads are started one after the other, so they are alike only once all have begun. Representatives applies no
  /// symmetry before that, and their first steps need no counterparts. Here these do nothing.
  const std::vector<StaticStep> steps;
  const DeclaredData data;
  const PlaceProof places;
  /// The declared variables of each component.
  std::vector<std::vector<size_t>> owned;
};

/// Symmetries that are guessed from the constants of steps, and proved. The steps must have no binders or choices.
std::vector<StepSymmetry> symmetriesByConstants(const SymmetrySubject &subject, const Budget &budget);

/// The components that are copies of one text.
using ThreadFamily = std::vector<uint32_t>;

/// Symmetries that are guessed from the types of variables, and proved. It appends why other copies are not exchanged.
std::vector<StepSymmetry> symmetriesByTypes(const SymmetrySubject &subject, llvm::ArrayRef<ThreadFamily> families,
                                            std::vector<Asymmetry> &failures, const Budget &budget);

/// The classes of components that the symmetries map to each other.
llvm::IntEqClasses orbitsUnder(const ProgramSystem &system, llvm::ArrayRef<StepSymmetry> symmetries);

/// Whether the program has a step of this statement.
bool hasStatementAt(const Program &program, llvm::SMRange wanted);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STATEMAP_H
