//===- tenon/Lower/Properties/SymmetricThreads.h - Excluding stuck threads by symmetry -===//
//
// The search keeps one representative of all states that differ by a permutation of identical threads. Each transition
// records its permutation, so one thread can be tracked through the quotient while the others change places (Emerson
// and Sistla, "Utilizing Symmetry when Model-Checking under Fairness Assumptions", 1997).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROPERTIES_SYMMETRICTHREADS_H
#define TENON_LOWER_PROPERTIES_SYMMETRICTHREADS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Core/Search/StateGraph.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct NoStuckThreadProof {
  SearchStatistics statistics;
  bool hitsBound = false, reachesError = false;
};

/// Proves that from every state of a system with finite data, each thread can still make progress or reach an end or
/// idle location, as searchStuck() would. Returns nothing if the system has no symmetry, a thread may be stuck, or the
/// budget runs out. Stores the transitions of the symmetry quotient, and one bit per state and thread.
std::optional<NoStuckThreadProof> proveNoneStuck(const SystemModel &system, Lowering &lowering, StepPasses passes);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_SYMMETRICTHREADS_H
