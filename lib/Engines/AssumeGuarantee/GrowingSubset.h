//===- GrowingSubset.h - Localization reduction ---------------------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H

#include "PartsSystem.h"

namespace tenon {

/// Decides a question about a system on a subset of its components, which grows with each spurious counterexample. This
/// is localization reduction (Kurshan, "Computer-Aided Verification of Coordinating Processes", 1994).
///
/// Leaving components out only adds runs. So if the target component cannot reach ERROR in the subset, it cannot in the
/// system. And if each state of the subset enables a step that needs no other component, the system has no deadlock.
class GrowingSubset {
public:
  /// Sets up a check of whether the component `target` can reach ERROR, or a deadlock check if there is no
  /// target.
  GrowingSubset(PartsSystem &system, std::optional<uint32_t> target);

  /// Runs the refinement loop. Gives up if a deadlock of the subset turns out to be a valid end state of the system, or
  /// if `mayBeWhole` is false and the subset has become the whole, unreduced system. A violation may be any component's
  /// ERROR.
  PartsOutcome run(const Budget &budget, bool mayBeWhole = true);
  /// After a proof for the target, checks whether the other members of the same subset can reach ERROR. Calls
  /// PartsSystem::markErrorFree() for those that cannot.
  PartsProof proveOtherMembersErrorFree(const Budget &budget);

  /// Returns the components of the subset, in the order in which they were added.
  llvm::ArrayRef<uint32_t> members() const { return subsetMembers; }
  /// A callback that runs at the start of each iteration of the refinement loop.
  std::function<void()> onIteration;

private:
  /// The automaton of one member of the subset, and its projection onto the labels that it shares with other members.
  struct MemberAutomata {
    LtsRef unreduced, reduced;
    size_t sharedLabelCount = 0;
    bool isProjectionTooCostly =
        false; ///< True if projecting the automaton was too expensive, and so is not tried again.
  };

  void addComponent(uint32_t component);
  void addWithSimilarInstances(llvm::ArrayRef<uint32_t> components);
  void reduceMember(size_t member, ChecksError watched, const Budget &budget);
  PartsOutcome checkErrors(llvm::ArrayRef<uint32_t> watched, bool mayBeWhole, const Budget &budget);
  PartsOutcome checkDeadlock(bool mayBeWhole, const Budget &budget);
  std::optional<PartsOutcome> refine(Trace trace, const Budget &budget);
  std::optional<PartsOutcome> addParticipantsOfEnabledStep(const Trace &run, const Budget &budget);

  PartsSystem &system;
  std::optional<uint32_t> targetComponent;
  std::vector<uint32_t> subsetMembers;
  std::vector<bool> isInSubset;
  std::vector<MemberAutomata> memberAutomata;
  llvm::DenseMap<LabelId, uint32_t> membersPerLabel; ///< For each label, the number of members that have it.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_GROWINGSUBSET_H
