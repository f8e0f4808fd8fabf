//===- tenon/Lower/SymmetricThreads.h - No stuck thread, by symmetry ------===//
//
// The search keeps one state for all that differ by a permutation of equal threads. Each transition says where its
// permutation has taken each thread, so one thread can be followed through the quotient while the others change places
// (Emerson and Sistla, "Utilizing Symmetry when Model-Checking under Fairness Assumptions", 1997).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_SYMMETRICTHREADS_H
#define TENON_LOWER_SYMMETRICTHREADS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Core/Search/StateGraph.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct FreeThreads {
  SearchStatistics statistics;
  bool meetsBound = false, reachesError = false;
};

/// Proves that from each state of a system with finite data, each thread can still act or come to rest, as
/// searchStuck() would. There is no result if the system has no symmetry, if some thread may be stuck, or if the budget
/// ends. It keeps the transitions of the quotient, and a bit for each of its states and threads.
std::optional<FreeThreads> proveNoneStuck(const SystemModel &system, Lowering &lowering, StepPasses passes);

} // namespace tenon

#endif // TENON_LOWER_SYMMETRICTHREADS_H
