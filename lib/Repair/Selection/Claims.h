//===- Claims.h - Proving that a repair keeps the passing runs ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_CLAIMS_H

#include "ModelGraph.h"

#include "tenon/Repair/Judge/FixJudge.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

class FaultyModel;

/// Compares edited versions of a model with the passing runs of the faulty model, whose states are explored only once.
class ClaimProver {
public:
  /// `faulty` must outlive this object, and its checkOriginalGoals() must have been called.
  explicit ClaimProver(FaultyModel &faulty);

  /// Returns true if the faulty system is small enough to be explored fully. The first call explores it within
  /// `maxWork`.
  bool exploreFaultyModelOnce(uint64_t maxWork = FullExplorationWork);
  /// Returns true if the faulty system could be explored fully, and the work limit for comparisons is not used up.
  bool canProve();
  bool mayHavePassingRuns() { return !exploreFaultyModelOnce() || judge->hasPassingRuns(); }

  /// Returns how the model `text`, whose goals hold, differs from the passing runs (see FixJudge.h). `maxWork` limits
  /// the construction of each graph and each trace inclusion check.
  Comparison compare(llvm::StringRef text, uint64_t maxWork);

  // The remaining functions are used by the search for edits (EditSearch.h).
  /// Compares a candidate repair with the passing runs. If they are preserved as its kind requires, records the
  /// justification, and otherwise demotes the repair to an unverified guess.
  void proveClaim(Revision &revision);
  /// Sets Revision::changesSpecification if the candidate changes the stores to variables that only goals and
  /// assertions read (GhostCode.h). The check is syntactic.
  void checkGhostStores(Revision &revision, const LoadedModel &version);
  /// Sets Revision::losesBehavior if the candidate loses a thread, concurrency, code or a wait, or adds a race. Also
  /// counts lost stores and assertions as a ranking penalty.
  void assessLosses(Revision &revision);
  /// Sets a repair's final kind for the report. Unless it is acceptable and verified, it becomes a guess, with a
  /// sentence that says why.
  void finalizeClaim(FoundRepair &repair);

private:
  std::optional<EventGraph> buildEventGraph(LoadedModel &loaded, llvm::StringRef property, uint64_t maxWork);
  const Comparison &cachedComparisonOf(llvm::StringRef text);
  void checkLargerSizes(LoadedModel &version, Comparison &comparison);
  bool keepsRunsExceptForTypo(const Revision &revision);

  FaultyModel &faulty;
  /// The properties that a passing run must satisfy. An empty name means only that ERROR is avoided. Liveness goals are
  /// omitted, so more runs count as passing, and a fix has to preserve more.
  std::vector<std::string> properties;
  PassingCriteria passingCriteria{.mayDeadlock = true};
  bool hasRaces = false;
  ModelEvents events;
  std::optional<FixJudge> judge;
  llvm::StringMap<Comparison> comparisonCache; ///< The result of compare() for each edited text.
  uint64_t work = 0;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CLAIMS_H
