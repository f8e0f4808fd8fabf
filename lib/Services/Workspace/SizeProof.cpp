//===- SizeProof.cpp - Proof attempts with growing views ------------------===//

#include "SizeProof.h"

#include "tenon/Support/Activity.h"
#include "tenon/Support/Plural.h"

using namespace llvm;

namespace tenon {

bool SizeProof::canAttempt(Work allowance) const {
  constexpr unsigned MostMembers = 4;
  return !isFound() && !hasGivenUp && members <= MostMembers && workSpent < allowance;
}

void SizeProof::giveUp(std::string clause) {
  hasGivenUp = true;
  failureReason = std::move(clause);
}

std::string SizeProof::withPlace(const SizeObstacle &cause) const {
  SourcePlace place{cause.range};
  if (cause.range.isValid())
    locate(place, workspace.lowering());
  return place.line == 0 ? cause.clause : cause.clause + " (" + place.text() + ")";
}

void SizeProof::attemptNext(int64_t nextSize, Work allowance) {
  const SourceMgr &sources = workspace.frontend().sourceManager();
  const Budget &outer = workspace.lowering().theBudget();
  Activity activity("proving for every size", &sources);
  if (!prover) {
    auto made = SizeProver::make(workspace.model(), sources, sizes.constant, system, property, outer);
    if (const auto *obstacle = std::get_if<SizeObstacle>(&made))
      return giveUp(withPlace(*obstacle));
    prover = std::get<SizeProver>(std::move(made));
  }

  Budget share;
  share.inherit(outer);
  share.onProgress = outer.onProgress;
  share.onWork = [&](Work work) { return (workSpent += work) <= allowance; };
  // Make the proof start at a small N, since certification must search all smaller sizes, which could take very many states.
  lastAttempt = prover->attempt(members, std::min(nextSize, int64_t(sizes.from) + members), share);
  if (lastAttempt.outcome == SizeAttempt::Outcome::Alarm) {
    failureReason = withPlace(lastAttempt.alarmCause);
    ++members;
  } else if (lastAttempt.outcome == SizeAttempt::Outcome::Stopped && workSpent <= allowance) {
    giveUp(outer.describe(outer.causeOfFailure()));
  }
}

std::string SizeProof::whyNotFound() const {
  if (hasGivenUp || lastAttempt.outcome == SizeAttempt::Outcome::Alarm)
    return failureReason;
  return (failureReason.empty() ? "" : failureReason + ", and ") + "there are too many views of " +
         countOf(members, "thread");
}

void SizeProof::describe(SizeReport &report) {
  if (grounds.empty() && workspace.options().check.showsInvariants)
    grounds = prover->explain(*lastAttempt.proof);
  report.members = members;
  report.views = lastAttempt.views;
  report.grounds = grounds;
}

std::optional<bool> SizeProof::certify() {
  Activity activity("certifying");
  if (!certified)
    certified = prover->certify(*lastAttempt.proof, workspace.lowering().theBudget());
  return certified;
}

} // namespace tenon
