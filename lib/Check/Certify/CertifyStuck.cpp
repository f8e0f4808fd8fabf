//===- CertifyStuck.cpp - The independent check of stuck threads ----------===//

#include "ConfigurationGraph.h"

#include "tenon/Check/Certify/Certify.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

/// The reversed graph of the configurations that are reachable from configuration 0, for finding those from which a
/// thread can still be unblocked. Crashes and spurious wakeups are left out.
class UnblockingGraph {
public:
  UnblockingGraph(ConfigurationGraph &graph, size_t count, const ThreadRoles &threads);

  /// Returns the configurations from which a thread can make progress within the bound.
  std::vector<bool> statesThatCanUnblock(uint32_t thread) const {
    return reachableNodes(predecessors, unblockedStatesOfThread[thread]);
  }
  /// If the thread can be unblocked by exceeding the bound from `state`, sets `isFree` for all configurations that
  /// reach `state`. With `isLenient`, an undecided case counts as unblocked. Returns false if the budget ends.
  bool markUnblockedBeyondBound(uint32_t thread, uint32_t state, bool isLenient, std::vector<bool> &isFree,
                                const Budget &budget) const;
  /// Returns the least reachable configuration that has a step cut off by the bound. The search that is being certified
  /// has analyzed the runs beyond the bound from this same configuration.
  std::optional<uint32_t> leastReachableAtBound() const;

  std::vector<uint32_t> statesAtBound; ///< The configurations with a step that the bound cuts off.

private:
  ConfigurationGraph &graph;
  const ThreadRoles &threads;
  Rows predecessors, unblockedStatesOfThread;
};

} // namespace

UnblockingGraph::UnblockingGraph(ConfigurationGraph &graph, size_t count, const ThreadRoles &threads)
    : graph(graph), threads(threads), predecessors(count), unblockedStatesOfThread(threads.names.size()) {
  for (uint32_t c = 0; c < count; ++c) {
    llvm::BitVector served(threads.names.size());
    bool isAtBound = false;
    for (const ConfigurationGraph::Edge &edge : graph.edges(c))
      if (ThreadRoles::Role role = threads.roleOfRule.lookup(edge.rule); !role.isCrash && !role.isSpurious) {
        served |= role.progressingThreads;
        if (role.isPrunedByBound)
          isAtBound = true;
        else if (edge.target == ConfigurationGraph::Error)
          served.set();
        else
          predecessors[edge.target].push_back(c);
      }
    if (isAtBound)
      statesAtBound.push_back(c);
    for (uint32_t thread = 0; thread < served.size(); ++thread)
      if (served[thread] || threads.mayRest(thread, graph.configuration(c)))
        unblockedStatesOfThread[thread].push_back(c);
  }
}

bool UnblockingGraph::markUnblockedBeyondBound(uint32_t thread, uint32_t state, bool isLenient,
                                               std::vector<bool> &isFree, const Budget &budget) const {
  if (isFree[state])
    return true;
  llvm::BitVector waiting(threads.names.size());
  std::optional<ThreadRoles::FreedThreads> freed =
      threads.unblockedBeyondBound(graph.configuration(state).front(), waiting.set(thread), budget);
  bool isFreed = freed && (freed->certainlyFreed.any() || (isLenient && freed->possiblyFreed.any()));
  for (std::vector<uint32_t> pending(isFreed ? 1 : 0, state); !pending.empty();) {
    uint32_t c = pending.back();
    pending.pop_back();
    if (!isFree[c])
      llvm::append_range(pending, predecessors[c]);
    isFree[c] = true;
  }
  return freed.has_value();
}

std::optional<uint32_t> UnblockingGraph::leastReachableAtBound() const {
  std::vector<bool> follows = reachableNodes(reversed(predecessors), {0});
  std::optional<uint32_t> least;
  for (uint32_t c : statesAtBound)
    if (follows[c] && (!least || graph.configuration(c) < graph.configuration(*least)))
      least = c;
  return least;
}

std::optional<bool> certifyStuck(const Network &network, const ThreadRoles &threads, const StuckSearch &claim,
                                 const Budget &budget) {
  if (claim.found && !replay(network, claim.found->prefix))
    return false;
  Configuration start(network.components.size(), Lts::initial());
  for (const Step &step : claim.found ? llvm::ArrayRef(claim.found->prefix.steps) : llvm::ArrayRef<Step>())
    for (auto [mover, target] : llvm::zip(step.movers, step.targets))
      start[mover] = target;
  ConfigurationGraph graph(network, MaxCertifiedConfigurations, budget);
  size_t count = graph.reachableFrom(graph.number(start)).size();
  if (graph.isCutOff())
    return std::nullopt;
  UnblockingGraph unblocking(graph, count, threads);
  std::vector<uint32_t> asked(unblocking.statesAtBound.rbegin(), unblocking.statesAtBound.rend());
  if (claim.found) {
    std::optional<uint32_t> only = unblocking.leastReachableAtBound();
    asked.assign(only ? 1 : 0, only.value_or(0));
  }
  for (uint32_t thread = 0; thread < threads.names.size(); ++thread) {
    std::vector<bool> isFree = unblocking.statesThatCanUnblock(thread);
    auto add = [&](uint32_t c) {
      return unblocking.markUnblockedBeyondBound(thread, c, claim.found.has_value(), isFree, budget);
    };
    if (!llvm::all_of(asked, add))
      return std::nullopt;
    if (claim.found ? isFree.front() == claim.stuckThreads[thread] : llvm::is_contained(isFree, false))
      return false;
  }
  return !claim.found || claim.stuckThreads.any();
}

} // namespace tenon
