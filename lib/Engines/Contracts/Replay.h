//===- Replay.h - Replays a premise's counterexample in the whole system --===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_REPLAY_H
#define TENON_LIB_ENGINES_CONTRACTS_REPLAY_H

#include "Premises.h"

namespace tenon {

/// The result of replaying a premise's counterexample in the whole system.
struct ReplayResult {
  std::optional<bool> isRealRun;     ///< Whether the system has the run; nullopt if a short search cannot tell.
  std::vector<size_t> blockingParts; ///< The instances that cannot perform their own steps of the run.
  /// A run of the whole system into ERROR that starts with the replayed run. The goal's monitor is its first component.
  std::optional<Trace> violation;
};

/// Returns the copies that cannot perform their part of a premise's run, whatever other steps they take in between.
std::vector<size_t> copiesRefuting(const Trace &run, const Network &premise, const SystemWithContracts &contractSystem,
                                   const EngineTable &engines, const Budget &budget);

/// Given a spurious counterexample of the final premise, returns a set of instances that together rule it out, even if
/// all other instances are replaced by their guarantees. The set is minimal as far as a fixed amount of work can show.
std::vector<size_t> copiesRefutingTogether(const Trace &run, const Network &premise,
                                           const SystemWithContracts &contractSystem, const EngineTable &engines,
                                           const Budget &budget);

/// Searches for a run of the system that agrees with `run` on the rules of the premise, and for a path from there to a
/// violation of the goal. Each search has a fixed work limit.
ReplayResult replayInSystem(const Trace &run, const Network &premise, const SystemWithContracts &contractSystem,
                            const EngineTable &engines, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_REPLAY_H
