//===- Candidates.h - Generating and filtering candidate edits ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
#define TENON_LIB_REPAIR_SELECTION_CANDIDATES_H

#include "FaultyModel.h"

#include "tenon/Support/Parcel.h"

namespace tenon {

/// Generates the candidate edits for the faulty model, or for an edited version that still fails.
class Candidates {
public:
  Candidates(FaultyModel &faulty, const RepairSearchOptions &options, LockBalance &locks)
      : faulty(faulty), options(options), locks(locks) {}

  /// The next five functions implement the EditJudge methods of the same names. Unless `withConditions` is set,
  /// editsFor() proposes no new conditions.
  std::vector<ModelEdit> synchronizationEditsFor(LoadedModel &loaded, DefinitionGraph &known);
  std::vector<ModelEdit> commonFixesFor(LoadedModel &loaded, DefinitionGraph &known);
  std::vector<ModelEdit> editsFor(LoadedModel &loaded, DefinitionGraph &known, bool withConditions);
  void prefetchEdits(llvm::ArrayRef<const ModelEdit *> edits);
  bool canAffectFailure(const ModelEdit &edit);
  bool hasRepair = false; ///< True once an acceptable repair is known. Less work is then spent on computing conditions.
  /// Returns a counterexample of the text whose edits are being tried, or null.
  const BadRun *failingRun() const { return counterexample ? &*counterexample : nullptr; }

private:
  /// Whether the counterexample avoids a source location, as found by inserting a marker action (a probe, see
  /// ModelEdit::reachabilityProbes) there.
  struct ProbeResult {
    bool isAvoidedByFailingRun = false;
    /// The cost of testing the probe. It is charged when the result is first used, so that parallel prefetching does
    /// not affect the search.
    uint64_t work = 0;

    friend void serializeMembers(Parcel &parcel, ProbeResult &probing) {
      parcel.serialize(probing.isAvoidedByFailingRun, probing.work);
    }
  };

  /// Selects the model version whose edits are tried next. Returns false if it cannot be edited.
  bool selectBaseVersion(LoadedModel &loaded, DefinitionGraph &known);
  /// Classifies each edit (ModelEdit::claimedKind), and drops the implausible or forbidden ones.
  std::vector<ModelEdit> filterAndClassify(std::vector<ModelEdit> edits, const EditContext &words);
  ProbeResult tryProbe(const SourceEdit &probe);
  bool isAvoidedByFailingRun(const SourceEdit &probe);
  void addComputedConditions(EditContext &words);
  void dropEditsWithForeignVariables(std::vector<ModelEdit> &edits,
                                     const llvm::StringMap<llvm::StringSet<>> &users) const;
  void dropEditsOfUnobservedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts,
                                    const llvm::StringMap<llvm::StringSet<>> &users) const;

  FaultyModel &faulty;
  const RepairSearchOptions &options;
  LockBalance &locks; ///< The lock pairing of the current base version. Refers to EditJudge::locks.
  llvm::StringMap<std::vector<std::string>> abducedConditionsByComponent;
  // The remaining members describe the text whose edits are being tried.
  LoadedModel *baseVersion = nullptr;
  DefinitionGraph *dependencies = nullptr;
  std::optional<EditContext>
      baseEditContext; ///< The edit context of `baseVersion`, without computed or abduced conditions.
  std::optional<BadRun> counterexample;
  /// The cached result of each probe, keyed by the offset and text of its insertion.
  std::map<std::pair<size_t, std::string>, ProbeResult> probeResults;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
