//===- SizeProof.h - Attempts with ever larger views ----------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// The attempts to prove for all large sizes that a system reaches no ERROR and keeps a property, which may be empty.
class SizeProof {
public:
  SizeProof(Workspace &workspace, Sizes sizes, std::string system, std::string property)
      : workspace(workspace), sizes(std::move(sizes)), system(std::move(system)), property(std::move(property)) {}

  /// Whether another attempt can be made, if all together get so much work.
  bool canGoOn(Work allowance) const;
  /// Makes the next attempt, for the sizes from `nextSize` on or for more.
  void goOn(int64_t nextSize, Work allowance);
  /// Makes no more attempts, for the reason in this clause.
  void giveUp(std::string clause);

  /// Whether it has succeeded for some size and all larger ones.
  bool isFound() const { return last.outcome == SizeAttempt::Outcome::Proved; }
  /// A clause that says why it has not.
  std::string whyNotFound() const;

  /// These need a proof that isFound().
  int64_t leastSize() const { return last.leastSize; }
  void describe(SizeReport &report);
  std::optional<bool> certify();

private:
  std::string withPlace(const SizeObstacle &cause) const;

  Workspace &workspace;
  Sizes sizes;
  std::string system, property;
  std::optional<SizeProver> prover;
  unsigned members = 1; ///< Those of the proof, or else of the next attempt.
  SizeAttempt last;
  Work spent = 0;
  bool hasGivenUp = false;
  std::string why;
  std::vector<std::string> grounds;
  std::optional<bool> certified;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEPROOF_H
