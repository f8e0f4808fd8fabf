//===- CommonStep.h - The partners of a synchronized step -----------------===//
//
// A synchronized step runs in two phases. First each partner in turn runs up to the communication, and then each runs
// to the end of its step. Each sees the stores of those before it (docs/semantics.md, Communication).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMMONSTEP_H
#define TENON_LIB_CHECK_REFERENCE_COMMONSTEP_H

#include "Steps.h"

namespace tenon::reference {

/// A participant of a synchronized step: a leaf (an instance in the system) that has run up to the communication.
struct StepParticipant {
  uint32_t leaf = 0;
  const Offer *offer = nullptr;
  const Composition::Member *port = nullptr;
  Datum given = {};                 ///< The message or result that the leaf receives.
  bool lacksValue = false; ///< True if the partner that should supply `receivedValue` has failed.
  const Outcome *outcome = nullptr; ///< Set for the provider of an operation, whose body has already run.
};

/// Runs the participants of a synchronized step in the required order.
class CommonStep {
public:
  using Joiners = llvm::ArrayRef<const Composition::Member *>;
  using Parties = llvm::SmallVector<StepParticipant, 2>;

  /// The steps that this object finds are appended to `found`.
  CommonStep(llvm::ArrayRef<LeafOffers> leafOffers, CombinedSteps &found) : leafOffers(leafOffers), found(found) {}

  llvm::ArrayRef<Offer> offersOf(uint32_t leaf, const Memory &memory);
  /// Runs the part of a participant's step that follows the communication.
  std::vector<Outcome> finish(const StepParticipant &party, const Memory &memory);
  /// Finds all steps that these participants take together with the leaves that only synchronize, at the ports `joiners`.
  /// `jointStep` must have no participants yet.
  void completeSteps(const CombinedStep &meeting, Parties parties, Joiners joiners);

private:
  llvm::SmallVector<const Offer *, 2> actionsAt(Joiners ports, const Memory &memory);
  llvm::SmallVector<size_t> orderSensitiveJoiners(llvm::ArrayRef<Joiners> joiners, const Memory &memory);
  void runUpToCommunication(const CombinedStep &meeting, Parties &parties, llvm::ArrayRef<Joiners> joiners);
  void runAfterCommunication(CombinedStep meeting, llvm::ArrayRef<StepParticipant> parties);

  llvm::ArrayRef<LeafOffers> leafOffers;
  CombinedSteps &found;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMMONSTEP_H
