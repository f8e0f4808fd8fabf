//===- Steps.h - The steps that leaves take together ----------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_STEPS_H
#define TENON_LIB_CHECK_REFERENCE_STEPS_H

#include "Composition.h"
#include "Leaves.h"

#include <list>

namespace tenon::reference {

/// A step that one or more leaves (processes, components or buffers) take together, without the property's monitor.
struct CombinedStep {
  struct Participant {
    uint32_t leaf = 0;
    const Offer *offer = nullptr;
    Outcome outcome;
  };
  const Composition::Event *event = nullptr;           ///< Null for a step that a leaf takes alone.
  llvm::SmallVector<Participant, 2> participants = {}; ///< The participants. A writer comes first, then its reader.
  bool isFailureUncertain = false;
  SharedVariablesPtr sharedAfterStep = {};
};

struct CombinedSteps {
  std::vector<CombinedStep> completedSteps;
  std::vector<CombinedStep>
      unfinishedSteps; ///< The steps in which a participant waits or fails midway. Only their reads matter, for races.
  /// An uninitialized variable that some step reads. If set, the other members are meaningless, and the caller must
  /// choose its value first.
  std::optional<VariableAddress> addressToInitialize;
  bool isPartial = false; ///< True if not all inputs of the environment, or not all orders of partners, were tried.
  std::list<LeafOffers> recomputedOffers; ///< Owns the offers that were recomputed after a partner's write.
};

/// Combines the offers of the leaves into steps (docs/semantics.md). With `isAlone`, the system is one component, whose
/// operations the environment calls and answers. With `inputs`, the environment sends only these scalars.
CombinedSteps combineOffers(llvm::ArrayRef<LeafOffers> leafOffers, Composition &composition, bool isAlone,
                            std::optional<llvm::ArrayRef<Rational>> inputs);

/// Returns the values of `type` that are also in the ranges of `other`, which has the same structure. If there are too
/// many, returns only one and sets `isPartial`.
std::vector<Datum> valuesInBothTypes(const Type &type, const Type &other, bool &isPartial);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_STEPS_H
