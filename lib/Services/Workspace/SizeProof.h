//===- SizeProof.h - Proof attempts with growing views --------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Successive attempts to prove by view abstraction that, for all large enough N, a system cannot reach ERROR and
/// satisfies a property. The property's name may be empty.
class SizeProof {
public:
  SizeProof(Workspace &workspace, Sizes sizes, std::string system, std::string property)
      : workspace(workspace), sizes(std::move(sizes)), system(std::move(system)), property(std::move(property)) {}

  /// Returns true if another attempt is possible. `allowance` is the work limit for all attempts together.
  bool canAttempt(Work allowance) const;
  /// Makes the next attempt, which covers at least the sizes from `nextSize` on.
  void attemptNext(int64_t nextSize, Work allowance);
  /// Stops all further attempts. `clause` is the reason that whyNotFound() will return.
  void giveUp(std::string clause);

  /// Returns true if a proof was found for some size and all larger ones.
  bool isProved() const { return lastAttempt.outcome == ViewProofAttempt::Outcome::Proved; }
  /// Returns the reason why no proof was found, as a phrase for a message.
  std::string whyNotFound() const;

  /// The next three functions require isProved().
  int64_t minProvedSize() const { return lastAttempt.leastSize; }
  void addProofToReport(SizeReport &report);
  std::optional<bool> certify();

private:
  std::string describeObstacle(const ParametricObstacle &cause) const;

  Workspace &workspace;
  Sizes sizes;
  std::string system, property;
  std::optional<SizeProver> prover;
  unsigned threadsPerView =
      1; ///< The number of threads in each view: for the proof if one was found, and otherwise for the next attempt.
  ViewProofAttempt lastAttempt;
  Work workSpent = 0;
  bool hasGivenUp = false;
  std::string failureReason;
  std::vector<std::string> proofExplanation;
  std::optional<bool> certificationResult;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
