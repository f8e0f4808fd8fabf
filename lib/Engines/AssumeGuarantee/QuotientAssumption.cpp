//===- QuotientAssumption.cpp - A quotient of a side as its assumption ----===//

#include "QuotientAssumption.h"

#include "RuleReport.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

/// Performs one step of partition refinement: groups states by their actions and the blocks of `coarse` that these lead
/// to.
static Partition splitBySuccessors(const Lts &lts, const Partition &coarse) {
  std::map<std::vector<Transition>, uint32_t> blocks;
  Partition fine;
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    std::vector<Transition> moves;
    for (const Transition &t : lts.successors(s))
      moves.push_back({t.action, coarse.blockOf[t.target]});
    llvm::sort(moves);
    moves.erase(llvm::unique(moves), moves.end());
    fine.blockOf.push_back(blocks.try_emplace(std::move(moves), blocks.size()).first->second);
  }
  fine.blockCount = blocks.size();
  return fine;
}

static LtsRef withMergedStates(const Lts &lts, const Partition &partition) {
  LtsBuilder builder(lts.alphabet());
  builder.reserveStates(partition.blockCount);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      builder.addAction(partition.blockOf[s], t.action, partition.blockOf[t.target]);
  return std::make_shared<const Lts>(builder.build("Assumption"));
}

QuotientAssumption findQuotientAssumption(const LtsRef &checked, const LtsRef &covered, const Lts &specification,
                                          const Budget &budget) {
  // Limit the depth, because a long counter gains only one block per iteration, which would take quadratic time.
  QuotientAssumption found;
  auto isEnough = [&](LtsRef candidate) {
    ++found.candidateCount;
    found.assumption = std::move(candidate);
    found.premiseResult =
        searchSimulation(networkOf("premise", checked->alphabet().table(), {checked, found.assumption}), specification,
                         PremiseSimulationOptions, budget);
    return found.premiseResult.limit == Budget::Limit::None && found.premiseResult.simulated;
  };
  Partition partition{std::vector<uint32_t>(covered->stateCount()), 1, std::nullopt};
  for (unsigned depth = 0;
       depth < tuning::MaxQuotientRefinements && partition.blockCount <= covered->stateCount() / 2 &&
       budget.exceeded() == Budget::Limit::None;
       ++depth) {
    bool hasDoubled = !found.assumption || partition.blockCount / 2 >= found.assumption->stateCount();
    if (hasDoubled && isEnough(withMergedStates(*covered, partition)))
      return found;
    partition = splitBySuccessors(*covered, partition);
  }
  isEnough(covered);
  return found;
}

} // namespace tenon
