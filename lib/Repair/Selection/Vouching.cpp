//===- Vouching.cpp - The claims and doubts of a repair -------------------===//

#include "Vouching.h"

using namespace llvm;

namespace tenon {

bool Vouching::canVouch() {
  return faulty.claims().canProve();
}

void Vouching::vouch(Revision &revision) {
  if (!revision.forfeitsClaim && canVouch() && faulty.budget.exceeded() == Budget::Limit::None)
    if (LoadedModel loaded = faulty.load(revision.repair.text); loaded.isGood())
      return faulty.claims().vouch(revision, loaded.lowering());
  revision.repair.kind = RepairKind::Guess;
}

void Vouching::explain(FoundRepair &repair) {
  if (repair.counts && repair.kind != RepairKind::Guess)
    return;
  repair.kind = RepairKind::Guess;
  repair.grounds = {"there was no time to compare it with the good runs"};
  if (LoadedModel loaded = faulty.load(repair.text); loaded.isGood() && faulty.budget.exceeded() == Budget::Limit::None)
    repair.grounds = faulty.claims().doubtsAbout(repair, loaded.lowering(), faulty.settings);
  // To the prover, a search that was cut short looks like one that was too large.
  if (Budget::Limit limit = faulty.budget.exceeded(); limit == Budget::Limit::Time || limit == Budget::Limit::Cancelled)
    repair.grounds = {"it was not compared with all good runs: " + faulty.budget.describe(limit)};
}

} // namespace tenon
