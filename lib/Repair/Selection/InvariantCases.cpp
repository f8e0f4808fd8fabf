//===- InvariantCases.cpp - How much of an invariant a system exercises ---===//

#include "InvariantCases.h"

using namespace llvm;

namespace tenon {

InvariantCases countInvariantCases(StateSpace &space, uint64_t maxWork, size_t enough) {
  DenseSet<size_t> cases;
  DenseSet<uint64_t> seen{0, ErrorState};
  // Search depth-first, because the interesting cases of an invariant tend to occur late in a run.
  std::vector<StateId> pending{0};
  while (!pending.empty() && cases.size() < enough && space.work <= maxWork) {
    StateId state = pending.back();
    pending.pop_back();
    std::vector<bool> truths = space.invariantAtomValues(state);
    if (truths.empty() && state != 0)
      continue;
    for (size_t part = 0; part < truths.size(); ++part)
      cases.insert(2 * part + size_t(truths[part]));
    if (!truths.empty())
      enough = std::min(enough, 2 * truths.size());
    for (const StateSpace::Edge &edge : space.edges(state))
      if (seen.insert(edge.target).second)
        pending.push_back(edge.target);
  }
  return {cases.size(), pending.empty() && !cases.empty() && space.isExact()};
}

} // namespace tenon
