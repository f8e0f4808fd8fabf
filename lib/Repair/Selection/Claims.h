//===- Claims.h - The judge of fixes, for models --------------------------===//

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
  /// The model must be prepared, and must outlive this.
  explicit ClaimProver(FaultyModel &faulty);

  /// Whether the faulty system is small enough to have all its states. The first call explores it within `maxWork`.
  bool isExplored(uint64_t maxWork = WholeSystemWork);
  /// Whether it is explored, and a search has work left.
  bool canProve();
  bool mayHavePassingRuns() { return !isExplored() || judge->hasPassingRuns(); }

  /// Finds all that speaks against the claim for a text whose goals hold. Each graph and each inclusion of runs gets
  /// `maxWork`.
  Comparison compare(llvm::StringRef text, uint64_t maxWork);

  // The rest serves the search of repairs.
  /// Sets the grounds of a revision whose kind the facts support, or makes it a guess.
  void vouch(Revision &revision);
  /// Marks a revision that uses the ghost variables in other ways. This needs no runs of the version.
  void weighGhosts(Revision &revision, const LoadedModel &version);
  /// Marks a revision that gives up too much, and counts the work that it loses.
  void weigh(Revision &revision);
  /// Makes a repair a guess unless it is verified and counts, and gives a guess its grounds.
  void explain(FoundRepair &repair);

private:
  std::optional<EventGraph> explore(LoadedModel &loaded, llvm::StringRef property, uint64_t maxWork);
  const Comparison &comparisonOf(llvm::StringRef text);
  void checkLargerSizes(LoadedModel &version, Comparison &comparison);
  bool keepsRunsApartFromSlip(const Revision &revision);

  FaultyModel &faulty;
  /// A passing run must violate none of these, where an empty name stands for ERROR alone. Goals that no finite run
  /// violates are not among them. So more runs count as passing than are, and a fix has to keep more.
  std::vector<std::string> properties;
  PassingEnd end{.mayDeadlock = true};
  bool hasRaces = false;
  ModelEvents events;
  std::optional<FixJudge> judge;
  llvm::StringMap<Comparison> comparisons; ///< By the texts of a search.
  uint64_t work = 0;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CLAIMS_H
