//===- Candidates.h - Generating and filtering candidate edits ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
#define TENON_LIB_REPAIR_SELECTION_CANDIDATES_H

#include "FaultyModel.h"

#include "tenon/Support/Parcel.h"

namespace tenon {

/// Collects the edits of the faulty model, or of a version that still fails.
class Candidates {
public:
  Candidates(FaultyModel &faulty, const RepairSearchOptions &options, LockBalance &locks)
      : faulty(faulty), options(options), locks(locks) {}

  /// The next four functions implement those of EditJudge with the same names. Without `withConditions`, editsFor()
  /// neither computes nor guesses conditions.
  std::vector<ModelEdit> synchronizationsFor(LoadedModel &loaded, DefinitionGraph &known);
  std::vector<ModelEdit> editsFor(LoadedModel &loaded, DefinitionGraph &known, bool withConditions);
  void prefetchEdits(llvm::ArrayRef<const ModelEdit *> edits);
  bool canHelp(const ModelEdit &edit);
  bool hasRepair = false; ///< See EditJudge::hasRepair. Once it is set, less work is spent on conditions.
  /// Returns a counterexample of the text whose edits are being tried, or null.
  const BadRun *failingRun() const { return failure ? &*failure : nullptr; }

private:
  /// The result of a probe (ModelEdit::probes): whether the failing run avoids its place.
  struct ProbeResult {
    bool isAvoidedByRun = false;
    /// The probe's cost. It is charged on first use, so that the number of jobs does not affect the search.
    uint64_t work = 0;

    friend void serializeMembers(Parcel &parcel, ProbeResult &probing) {
      parcel.serialize(probing.isAvoidedByRun, probing.work);
    }
  };

  /// Selects the model version whose edits are tried next. Returns false if it cannot be edited.
  bool selectBase(LoadedModel &loaded, DefinitionGraph &known);
  /// Adds the synchronization edits, assigns all claims, and drops the edits that cannot be what the author meant.
  std::vector<ModelEdit> filterAndClassify(std::vector<ModelEdit> edits, const EditContext &words);
  ProbeResult tryProbe(const SourceEdit &probe);
  bool isAvoidedByRun(const SourceEdit &probe);
  void addComputedConditions(EditContext &words);
  void dropForeignVariables(std::vector<ModelEdit> &edits, const llvm::StringMap<llvm::StringSet<>> &users) const;
  void dropUnobservedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts,
                             const llvm::StringMap<llvm::StringSet<>> &users) const;

  FaultyModel &faulty;
  const RepairSearchOptions &options;
  LockBalance &locks; ///< The judge's EditJudge::locks.
  llvm::StringMap<std::vector<std::string>> abduced;
  // The remaining members describe the text whose edits are being tried.
  LoadedModel *base = nullptr;
  DefinitionGraph *dependencies = nullptr;
  std::optional<EditContext> baseEditContext; ///< The edit context of `base`, without computed or abduced conditions.
  std::optional<BadRun> failure;
  /// A cache, keyed by the probe's offset and text.
  std::map<std::pair<size_t, std::string>, ProbeResult> probeResults;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
