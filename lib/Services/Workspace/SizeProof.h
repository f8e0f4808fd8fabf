//===- SizeProof.h - Proof attempts with growing views --------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Successive attempts to prove, for all large sizes, that a system reaches no ERROR and satisfies a property, which
/// may be empty.
class SizeProof {
public:
  SizeProof(Workspace &workspace, Sizes sizes, std::string system, std::string property)
      : workspace(workspace), sizes(std::move(sizes)), system(std::move(system)), property(std::move(property)) {}

  /// Returns true if another attempt is possible within this total work for all attempts.
  bool canAttempt(Work allowance) const;
  /// Makes the next attempt, which covers at least the sizes from `nextSize` on.
  void attemptNext(int64_t nextSize, Work allowance);
  /// Ends the attempts. `clause` gives the reason.
  void giveUp(std::string clause);

  /// Returns true if a proof was found for some size and all larger ones.
  bool isFound() const { return lastAttempt.outcome == SizeAttempt::Outcome::Proved; }
  /// Returns a clause that says why no proof was found.
  std::string whyNotFound() const;

  /// These three functions require isFound().
  int64_t leastSize() const { return lastAttempt.leastSize; }
  void describe(SizeReport &report);
  std::optional<bool> certify();

private:
  std::string withPlace(const SizeObstacle &cause) const;

  Workspace &workspace;
  Sizes sizes;
  std::string system, property;
  std::optional<SizeProver> prover;
  unsigned members = 1; ///< The number of threads in each view of the proof, or else of the next attempt.
  SizeAttempt lastAttempt;
  Work workSpent = 0;
  bool hasGivenUp = false;
  std::string failureReason;
  std::vector<std::string> grounds;
  std::optional<bool> certified;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
