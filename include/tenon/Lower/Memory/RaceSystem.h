//===- tenon/Lower/Memory/RaceSystem.h - Systems that fail at a data race -===//
//
// The engines search for ERROR, so this transformation turns a data race into ERROR. Instead of making a non-atomic
// access, a thread may *claim* the accessed place and stop forever. Whatever the other threads do afterwards, they
// could also do while this one is merely slow. Next to each access they have a *probe*, which goes to ERROR if the
// access conflicts with the claim. All other paths to ERROR are blocked.
//
// A provider of operations still accepts calls after it has claimed. A call withdraws the claim, unless it is a probe.
//
// A state has at most one claim. An access that conflicts with no access of another thread gets neither a claim nor a
// probe. The result is an ordinary system, so all engines and reductions apply.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_MEMORY_RACESYSTEM_H
#define TENON_LOWER_MEMORY_RACESYSTEM_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Runs lowerSystem() with choices kept as loops, and records the accesses of each action and location.
Lowered<ProgramSystem> lowerWithAccesses(const SystemModel &system, Lowering &lowering);

struct RaceSystem {
  /// What a transition of the instrumented system is: an original step, a claim (a thread announces its next access and
  /// stops), or a probe (a test whether an access conflicts with the claimed one).
  struct TransitionOrigin {
    enum class Kind { Step, Claim, Probe };
    Kind kind = Kind::Step;
    uint32_t originalTransitionIndex = 0; ///< The index of a Step's transition in the original system.
    /// The access of a Claim or a Probe. If a Probe's step is split at a synchronization (ProgramAction::halves), a
    /// second entry expresses the access in terms of the second half.
    std::vector<SharedAccess> accesses = {};
  };

  /// The original system plus one component that owns the shared variables which record the claimed access.
  ProgramSystem programs;
  std::vector<std::vector<TransitionOrigin>> origins =
      {}; ///< The origin of each transition, indexed by component and then by transition.
  VariableId claimedOffsetVariable = 0;
  bool hasConflictingAccesses = false; ///< False if the code alone shows that there is no race.

  /// Restricts a Probe, which detects a race, to accesses that touch one of the `count` scalars starting at `first`.
  void restrictProbeToScalars(ProgramAction &probe, const TransitionOrigin &origin, int64_t first, int64_t count) const;
};

/// Instruments a result of lowerWithAccesses() so that it reaches ERROR exactly at data races. The time is at most
/// quadratic in the accesses of one variable.
RaceSystem instrumentForRaces(ProgramSystem system);

} // namespace tenon

#endif // TENON_LOWER_MEMORY_RACESYSTEM_H
