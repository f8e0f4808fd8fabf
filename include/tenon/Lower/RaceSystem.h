//===- tenon/Lower/RaceSystem.h - Systems that fail at a data race --------===//
//
// The engines look for ERROR, so a race has to become that. In place of an access that is not atomic, a thread may
// *claim* its place and stop for ever. What the others do afterwards they could also do beside a thread that is merely
// slow. Beside each access they have a *probe*, which goes to ERROR if the access conflicts with the claim. All other
// ways to ERROR are blocked.
//
// A provider that has claimed still takes calls, which withdraw the claim unless they are probes.
//
// A state has at most one claim, and accesses that conflict with none of another thread get neither. The result is a
// system like any other, so all engines and reductions apply.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_RACESYSTEM_H
#define TENON_LOWER_RACESYSTEM_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// lowerSystem() with choices, whose actions and locations list their accesses.
Lowered<ProgramSystem> lowerWithAccesses(const SystemModel &system, Lowering &lowering);

struct RaceSystem {
  /// What a transition stands for.
  struct Origin {
    enum class Kind { Step, Claim, Probe };
    Kind kind = Kind::Step;
    uint32_t position = 0; ///< A Step has this one in the given system.
    /// The access of a Claim or a Probe. A Probe with halves also has it as its second half makes it.
    std::vector<PlaceAccess> accesses = {};
  };

  /// It has one more memory than the given system, with two variables.
  ProgramSystem programs;
  std::vector<std::vector<Origin>> origins = {}; ///< By component and transition.
  VariableId claimedOffset = 0;
  bool hasClaims = false; ///< Without any, the code alone shows that there is no race.

  /// Lets a Probe happen only if its access has one of so many scalars from `first` on.
  void narrow(ProgramAction &probe, const Origin &origin, int64_t first, int64_t count) const;
};

/// `system` comes from lowerWithAccesses(). The time is at most quadratic in the accesses of one variable.
RaceSystem raceSystemOf(ProgramSystem system);

} // namespace tenon

#endif // TENON_LOWER_RACESYSTEM_H
