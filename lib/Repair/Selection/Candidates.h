//===- Candidates.h - The edits that are worth a look ---------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
#define TENON_LIB_REPAIR_SELECTION_CANDIDATES_H

#include "FaultyModel.h"

namespace tenon {

/// Collects the edits of the faulty model, or of a version that still fails.
class Candidates {
public:
  Candidates(FaultyModel &faulty, const RepairSearchOptions &options, LockBalance &locks)
      : faulty(faulty), options(options), locks(locks) {}

  /// These two are those of an EditJudge. Without `withConditions`, none is computed or guessed.
  std::vector<ModelEdit> editsFor(LoadedModel &loaded, Mentions &known, bool withConditions);
  bool canHelp(const ModelEdit &edit);
  bool hasRepair = false; ///< As in EditJudge. Conditions get less work then.
  /// A counterexample of the text whose edits are being tried, or null.
  const BadRun *failingRun() const { return failure ? &*failure : nullptr; }

private:
  void addComputed(EditWords &words);
  void dropUnnoticedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts) const;

  FaultyModel &faulty;
  const RepairSearchOptions &options;
  LockBalance &locks; ///< Those of the judge.
  llvm::StringMap<std::vector<std::string>> abduced;
  // These are about the text whose edits are being tried.
  LoadedModel *base = nullptr;
  Mentions *mentions = nullptr;
  std::optional<BadRun> failure;
  std::map<std::pair<size_t, std::string>, bool> isOffTheRun;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CANDIDATES_H
