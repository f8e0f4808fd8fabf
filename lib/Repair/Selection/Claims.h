//===- Claims.h - Proving the claim of FixJudge.h for models --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CLAIMS_H
#define TENON_LIB_REPAIR_SELECTION_CLAIMS_H

#include "ModelGraph.h"

#include "tenon/Repair/Judge/FixJudge.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

class FaultyModel;

/// Compares versions of a model with the passing runs of the faulty one, which it explores once.
class ClaimProver {
public:
  /// `faulty` must have been prepared, and must outlive this object.
  explicit ClaimProver(FaultyModel &faulty);

  /// Returns true if the faulty system is small enough to be explored fully. The first call explores it within
  /// `maxWork`.
  bool isExplored(uint64_t maxWork = WholeSystemWork);
  /// Returns true if the system is explored, and the search has work left for proofs.
  bool canProve();
  bool mayHavePassingRuns() { return !isExplored() || judge->hasPassingRuns(); }

  /// Returns all differences from the claim, for a text whose goals hold. `maxWork` limits each graph and each trace
  /// inclusion check.
  Comparison compare(llvm::StringRef text, uint64_t maxWork);

  // The remaining functions serve the search for repairs.
  /// Sets the grounds of a revision if the comparison supports its claim, and otherwise demotes it to a guess.
  void proveClaim(Revision &revision);
  /// Marks a revision that changes the stores to ghost variables (GhostCode.h). This check is syntactic.
  void checkGhostStores(Revision &revision, const LoadedModel &version);
  /// Marks a revision that loses too much behavior, and counts the kinds of work that it loses.
  void assessLosses(Revision &revision);
  /// Demotes a repair to a guess unless it is acceptable and verified, and sets the grounds of a guess.
  void finalizeClaim(FoundRepair &repair);

private:
  std::optional<EventGraph> explore(LoadedModel &loaded, llvm::StringRef property, uint64_t maxWork);
  const Comparison &comparisonOf(llvm::StringRef text);
  void checkLargerSizes(LoadedModel &version, Comparison &comparison);
  bool keepsRunsExceptForTypo(const Revision &revision);

  FaultyModel &faulty;
  /// The properties that a passing run must satisfy, where an empty name means only that ERROR is avoided. Goals that
  /// no finite run violates are omitted. This overapproximates the passing runs, so a fix has to keep more.
  std::vector<std::string> properties;
  PassingCriteria end{.mayDeadlock = true};
  bool hasRaces = false;
  ModelEvents events;
  std::optional<FixJudge> judge;
  llvm::StringMap<Comparison> comparisons; ///< A cache, keyed by the edited text.
  uint64_t work = 0;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CLAIMS_H
