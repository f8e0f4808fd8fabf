//===- SizeProof.cpp - Proof attempts with growing views ------------------===//

#include "SizeProof.h"

#include "tenon/Support/Activity.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

bool SizeProof::canAttempt(Work allowance) const {
  return !isProved() && !hasGivenUp && threadsPerView <= tuning::MaxThreadsPerViewForEveryN && workSpent < allowance;
}

void SizeProof::giveUp(std::string clause) {
  hasGivenUp = true;
  failureReason = std::move(clause);
}

std::string SizeProof::describeObstacle(const ParametricObstacle &cause) const {
  SourcePlace place{cause.range};
  if (cause.range.isValid())
    addSourceInfo(place, workspace.lowering());
  return place.line == 0 ? cause.reasonText : cause.reasonText + " (" + place.text() + ")";
}

void SizeProof::attemptNext(int64_t nextSize, Work allowance) {
  const SourceMgr &sources = workspace.frontend().sourceManager();
  const Budget &outer = workspace.lowering().theBudget();
  Activity activity("proving for every size", &sources);
  if (!prover) {
    auto made = SizeProver::make(workspace.model(), sources, sizes.constant, system, property, outer);
    if (const auto *obstacle = std::get_if<ParametricObstacle>(&made))
      return giveUp(describeObstacle(*obstacle));
    prover = std::get<SizeProver>(std::move(made));
  }

  Budget share;
  share.inherit(outer);
  share.onProgress = outer.onProgress;
  share.onWork = [&](Work work) { return (workSpent += work) <= allowance; };
  // Make the proof start at a small N, since certification must search all smaller sizes, which could take very many
  // states.
  lastAttempt = prover->tryProof(threadsPerView, std::min(nextSize, int64_t(sizes.from) + threadsPerView), share);
  if (lastAttempt.outcome == ViewProofAttempt::Outcome::PossibleFailure) {
    failureReason = describeObstacle(lastAttempt.failureCause);
    ++threadsPerView;
  } else if (lastAttempt.outcome == ViewProofAttempt::Outcome::OutOfBudget && workSpent <= allowance) {
    giveUp(outer.describe(outer.causeOfFailure()));
  }
}

std::string SizeProof::whyNotFound() const {
  if (hasGivenUp || lastAttempt.outcome == ViewProofAttempt::Outcome::PossibleFailure)
    return failureReason;
  return (failureReason.empty() ? "" : failureReason + ", and ") + "there are too many views of " +
         countWithNoun(threadsPerView, "thread");
}

void SizeProof::addProofToReport(SizeReport &report) {
  if (proofExplanation.empty() && workspace.options().check.showsInvariants)
    proofExplanation = prover->explain(*lastAttempt.proof);
  report.threadsPerView = threadsPerView;
  report.viewCount = lastAttempt.viewCount;
  report.justification = proofExplanation;
}

std::optional<bool> SizeProof::certify() {
  Activity activity("certifying");
  if (!certificationResult)
    certificationResult = prover->certify(*lastAttempt.proof, workspace.lowering().theBudget());
  return certificationResult;
}

} // namespace tenon
