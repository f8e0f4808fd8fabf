//===- Candidates.h - The edits that are worth a look ---------------------===//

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

  /// These four are those of an EditJudge. Without `withConditions`, none is computed or guessed.
  std::vector<ModelEdit> synchronizationsFor(LoadedModel &loaded, Mentions &known);
  std::vector<ModelEdit> editsFor(LoadedModel &loaded, Mentions &known, bool withConditions);
  void expectEdits(llvm::ArrayRef<const ModelEdit *> edits);
  bool canHelp(const ModelEdit &edit);
  bool hasRepair = false; ///< As in EditJudge. Conditions get less work then.
  /// A counterexample of the text whose edits are being tried, or null.
  const BadRun *failingRun() const { return failure ? &*failure : nullptr; }

private:
  /// What a probe has shown about its place.
  struct Probing {
    bool isOffTheRun = false;
    uint64_t work = 0; ///< It is charged when the result is first used, so that the jobs do not change the search.

    friend void carryMembers(Parcel &parcel, Probing &probing) { parcel.carry(probing.isOffTheRun, probing.work); }
  };

  /// Makes a text the one whose edits are tried. Returns false if it has none.
  bool turnTo(LoadedModel &loaded, Mentions &known);
  /// Adds the synchronizations to some edits, gives all their claims, and drops those that cannot be meant.
  std::vector<ModelEdit> sifted(std::vector<ModelEdit> edits, const EditWords &words);
  Probing tryProbe(const SourceEdit &probe);
  bool isOffTheRun(const SourceEdit &probe);
  void addComputed(EditWords &words);
  void dropForeignVariables(std::vector<ModelEdit> &edits, const llvm::StringMap<llvm::StringSet<>> &users) const;
  void dropUnnoticedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts,
                            const llvm::StringMap<llvm::StringSet<>> &users) const;

  FaultyModel &faulty;
  const RepairSearchOptions &options;
  LockBalance &locks; ///< Those of the judge.
  llvm::StringMap<std::vector<std::string>> abduced;
  // These are about the text whose edits are being tried.
  LoadedModel *base = nullptr;
  Mentions *mentions = nullptr;
  std::optional<EditWords> wordsOfBase; ///< They have no conditions.
  std::optional<BadRun> failure;
  std::map<std::pair<size_t, std::string>, Probing> probings; ///< By the offset and the text of the probe.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
