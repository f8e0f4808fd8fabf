//===- tenon/Engines/Cluster/Cluster.h - Distributed explicit search ------===//
//
// A breadth-first search over MPI. Each state belongs to one rank, chosen by its hash, and all ranks work on the same
// level. Only rank 0 reads the model; it sends the others the network or the programs of each search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_CLUSTER_CLUSTER_H
#define TENON_ENGINES_CLUSTER_CLUSTER_H

#include "tenon/Core/CompiledSteps/SharedSteps.h"
#include "tenon/Engines/Cluster/Ranks.h"

namespace tenon {

/// The statistics of one rank in a search.
struct RankStatistics {
  uint64_t states = 0, transitions = 0;
  uint64_t sentBytes = 0, storageBytes = 0, peakBytes = 0;
  double tableLoad = 0;
  Budget::Limit limit = Budget::Limit::None; ///< The limit that stopped this rank, and so all others.
};

template <typename Search> struct ClusterSearchResult {
  Search search;
  std::vector<RankStatistics> rankStatistics; ///< The statistics of each rank.
};

/// Searches a network on all MPI ranks; call it on rank 0. The findings and counts equal those of searchSafety(). Each
/// rank uses one thread, and the memory of an uncompressed searchSafety() for its share of the states. One state vector
/// is sent per transition. Building a trace repeats these messages for all levels before the fault.
ClusterSearchResult<SafetySearch> searchOnCluster(Ranks &ranks, const Network &network, const SafetyOptions &options,
                                                  const Budget &budget);
/// Searches programs on all ranks; call it on rank 0. This implements DistributedSearch. Each rank compiles the steps
/// that it needs.
ClusterSearchResult<StepSearchResult> searchOnCluster(Ranks &ranks, const ProgramSystem &system,
                                                      const StepPasses &passes, const SafetyOptions &options,
                                                      const Budget &budget);

/// Waits for the next search and takes part in it; call it on every rank but 0. Returns false after stopWorkerRanks().
bool runNextSearchAsWorker(Ranks &ranks, const Budget &budget);

/// Tells the other ranks that there will be no more searches; call it on rank 0.
void stopWorkerRanks(Ranks &ranks);

} // namespace tenon

#endif // TENON_ENGINES_CLUSTER_CLUSTER_H
