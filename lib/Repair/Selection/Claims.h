//===- Claims.h - What Tenon can prove about a repair ---------------------===//
//
// A repair is vouched for if its form allows a claim, and if it keeps the good runs that this claim speaks of.
// docs/repair.md has the claims.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_CLAIMS_H

#include "GoodRuns.h"
#include "Regret.h"

namespace tenon {

/// Says which runs of a system are good.
struct GoodRunTerms {
  std::string system;
  /// A run must violate none of these, where an empty name stands for ERROR alone. Goals that no finite run violates
  /// are not among them. So more runs count as good than are, which can only turn a repair into a guess.
  std::vector<std::string> properties;
  GoodEnding ending;
  bool failsByStep =
      false;              ///< The goal that is repaired is violated by a step that happens, and not by one that lacks.
  bool isVacuous = false; ///< No run meets that goal.
  bool hasAskedGoal = true; ///< That goal was not left out.
  bool hasAllGoals = true;  ///< No goal was left out.
};

/// Compares versions of a model with the good runs of the faulty one, which it explores once.
class ClaimProver {
public:
  /// The first two arguments must outlive this.
  ClaimProver(LoadedModel &faulty, const Regret &regret, GoodRunTerms terms)
      : faulty(faulty), regret(regret), terms(std::move(terms)) {}

  /// Whether the faulty system is small enough, and there is work left.
  bool canProve();
  /// Proves the claim of a revision and sets its grounds, or makes it a guess.
  void vouch(Revision &revision, Lowering &version);
  /// Says what speaks against a guess, and where a hole would help.
  std::vector<std::string> doubtsAbout(const FoundRepair &guess, Lowering &version, const RepairSettings &settings);

private:
  struct Explored {
    std::unique_ptr<StateSpace> space;
    llvm::BitVector all, good;
  };
  /// Says which runs have to be kept, and what of them.
  struct Demand {
    llvm::ArrayRef<std::string> exempt = {}; ///< Actions with these words do not count.
    bool isAboutWaiting = false;             ///< Only the visible actions of uninterrupted runs count.
    bool hasBadRuns = false;
    bool ignoresStores = false;
  };

  std::optional<Explored> explore(llvm::StringRef property, Lowering &lowering);
  bool isExplored();
  bool hasGoodRuns() const;
  RunInclusion compare(const Explored &repaired, Demand demand);
  /// Returns the sentence that has been proved, or nothing.
  std::string proveClaim(const Revision &revision, const Explored &repaired);
  std::string describeDoubt(Lowering &version);

  LoadedModel &faulty;
  const Regret &regret;
  GoodRunTerms terms;
  std::optional<std::vector<Explored>> watched; ///< It has one for each property, or none if one is too large.
  uint64_t work = 0;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CLAIMS_H
