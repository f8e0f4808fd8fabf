//===- SynchronizedStepRunner.h - The partners of a synchronized step -----===//
//
// A synchronized step runs in two phases. First each partner in turn runs up to the communication, and then each runs
// to the end of its step. Each sees the stores of those before it (docs/semantics.md, Communication).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_SYNCHRONIZEDSTEPRUNNER_H
#define TENON_LIB_CHECK_REFERENCE_SYNCHRONIZEDSTEPRUNNER_H

#include "Steps.h"

namespace tenon::reference {

/// A participant of a synchronized step: a leaf (an instance in the system) that has run up to the communication.
struct StepParticipant {
  uint32_t leaf = 0;
  const Offer *offer = nullptr;
  const Composition::SystemPort *port = nullptr;
  Datum receivedValue = {};         ///< The message or result that the leaf receives.
  bool hasFailedPartner = false;    ///< True if the partner that should supply `receivedValue` has failed.
  const Outcome *outcome = nullptr; ///< Set for the provider of an operation, whose body has already run.
};

/// Runs the participants of a synchronized step in the required order.
class SynchronizedStepRunner {
public:
  using SynchronizingPorts = llvm::ArrayRef<const Composition::SystemPort *>;
  using Participants = llvm::SmallVector<StepParticipant, 2>;

  /// The steps that this object finds are appended to `found`.
  SynchronizedStepRunner(llvm::ArrayRef<LeafOffers> leafOffers, CombinedSteps &found)
      : leafOffers(leafOffers), foundSteps(found) {}

  llvm::ArrayRef<Offer> offersOf(uint32_t leaf, const SharedVariablesPtr &memory);
  /// Runs the part of a participant's step that follows the communication.
  std::vector<Outcome> finishParticipant(const StepParticipant &participant, const SharedVariablesPtr &memory);
  /// Finds all steps that these participants take together with the leaves that only synchronize, at the ports
  /// `joiners`. `jointStep` must have no participants yet.
  void completeSteps(const CombinedStep &jointStep, Participants participants, SynchronizingPorts joiners);

private:
  llvm::SmallVector<const Offer *, 2> actionOffersAt(SynchronizingPorts ports, const SharedVariablesPtr &memory);
  llvm::SmallVector<size_t> orderSensitiveLeaves(llvm::ArrayRef<SynchronizingPorts> joiners,
                                                 const SharedVariablesPtr &memory);
  void runUpToCommunication(const CombinedStep &jointStep, Participants &participants,
                            llvm::ArrayRef<SynchronizingPorts> joiners);
  void runAfterCommunication(CombinedStep jointStep, llvm::ArrayRef<StepParticipant> participants);

  llvm::ArrayRef<LeafOffers> leafOffers;
  CombinedSteps &foundSteps;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_SYNCHRONIZEDSTEPRUNNER_H
