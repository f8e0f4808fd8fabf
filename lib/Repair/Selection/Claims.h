//===- Claims.h - What Tenon can prove about a repair ---------------------===//
//
// The form of an edit proposes a claim, and the runs of the two versions decide whether it is true.
// docs/repair-reference.md has the claims.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_CLAIMS_H

#include "EventGraph.h"
#include "Regret.h"
#include "RunInclusion.h"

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
  bool hasAskedGoal = true;   ///< That goal was not left out.
  bool hasAllGoals = true;    ///< No goal was left out.
  bool looksAtValues = false; ///< The goal that is repaired tests variables.
};

/// Compares versions of a model with the good runs of the faulty one, which it explores once.
class ClaimProver {
public:
  /// The first two arguments must outlive this.
  ClaimProver(LoadedModel &faulty, const Regret &regret, GoodRunTerms terms)
      : faulty(faulty), regret(regret), terms(std::move(terms)) {}

  /// Whether the faulty system is small enough to have all its states. The first call explores it.
  bool isExplored();
  /// Whether it is explored, and there is work left.
  bool canProve();
  /// Returns nothing if the faulty system is too large.
  std::optional<FaultyScenario> scenario();
  /// Proves the claim of a revision and sets its grounds, or makes it a guess.
  void vouch(Revision &revision, Lowering &version);
  /// Says what speaks against a guess, and where a hole would help.
  std::vector<std::string> doubtsAbout(const FoundRepair &guess, Lowering &version, const RepairSettings &settings);

private:
  std::optional<EventGraph> explore(llvm::StringRef property, Lowering &lowering);
  /// The faulty model, whose runs go on behind a violation unless that makes it too large.
  const EventGraph &wholeFaulty();
  bool hasGoodRuns() const;
  RunInclusion follow(llvm::ArrayRef<Lts> leaders, const Lts &follower, Leeway leeway = {});
  std::vector<Lts> faultyRuns(EventView view, RunChoice choice) const;
  /// Whether a version has some runs of the faulty model.
  RunInclusion keeps(const EventGraph &repaired, EventView view, RunChoice choice, Leeway leeway = {});
  bool isAbout(EventId event, llvm::ArrayRef<std::string> words) const;
  /// The view of all that a run of the whole system does, apart from the actions with some words.
  EventId inFull(EventId event, llvm::ArrayRef<std::string> exempt = {});
  uint64_t editedThreads(const Revision &revision, const EventGraph &repaired) const;

  // These return the sentence that has been proved, or nothing.
  std::string proveSynchronization(const Revision &revision, const EventGraph &repaired);
  std::string proveCondition(const Revision &revision, const EventGraph &repaired);
  std::string proveSlip(const Revision &revision, const EventGraph &repaired);
  std::string describeDoubt(Lowering &version);

  LoadedModel &faulty;
  const Regret &regret;
  GoodRunTerms terms;
  RunEvents events;
  std::vector<EventGraph> watched; ///< It has one for each property, or none if one is too large.
  std::optional<std::optional<EventGraph>> unwatched;
  uint64_t work = 0;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CLAIMS_H
