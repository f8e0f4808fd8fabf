//===- tenon/Engines/Cluster/Cluster.h - The direct search on many machines -===//
//
// Each state belongs to one rank, by its hash, and all ranks work on one level. Only rank 0 knows the model; it sends
// the others the network or the programs of each search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_CLUSTER_CLUSTER_H
#define TENON_ENGINES_CLUSTER_CLUSTER_H

#include "tenon/Core/CompiledSteps/SharedSteps.h"
#include "tenon/Engines/Cluster/Ranks.h"

namespace tenon {

/// What one rank has done in a search.
struct RankShare {
  uint64_t states = 0, transitions = 0;
  uint64_t sentBytes = 0, storageBytes = 0, peakBytes = 0;
  double tableLoad = 0;
  Budget::Limit limit = Budget::Limit::None; ///< What has stopped this rank, and with it all others.
};

template <typename Search> struct ClusterSearch {
  Search search;
  std::vector<RankShare> shares; ///< By rank.
};

/// Rank 0 calls this to search with all ranks. The findings and counts are the same as those of searchSafety(). A rank
/// takes the space of searchSafety() without compression for its share of the states, and works with one thread. Each
/// transition sends one state vector; a trace sends those of the levels before its end once more.
ClusterSearch<SafetySearch> searchOnCluster(Ranks &ranks, const Network &network, const SafetyOptions &options,
                                            const Budget &budget);
/// The same as a SharedStepsSearch. Each rank compiles the steps that it needs.
ClusterSearch<StepsSearch> searchOnCluster(Ranks &ranks, const ProgramSystem &system, const StepPasses &passes,
                                           const SafetyOptions &options, const Budget &budget);

/// The other ranks call this to wait for the next search and take part in it. Returns false if they were dismissed.
bool serveSearch(Ranks &ranks, const Budget &budget);

/// Rank 0 calls this to tell the others that there will be no more searches.
void dismissRanks(Ranks &ranks);

} // namespace tenon

#endif // TENON_ENGINES_CLUSTER_CLUSTER_H
