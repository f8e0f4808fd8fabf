//===- PatchSearch.h - Best-first search over combinations of edits -------===//
//
// Drafts (candidate patches) are tried cheapest first. A draft that is still faulty is extended with edits for its
// remaining faults. These are tried early if it has fewer symptoms than its parent, and late otherwise.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_PATCHSEARCH_H
#define TENON_LIB_C_SYNC_PATCHSEARCH_H

#include "PatchJudge.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::sync {

class PatchSearch {
public:
  struct FoundPatch {
    Draft draft;
    Judgement judgement;

    auto quality() const { return std::pair(judgement.patchStatus, judgement.isTrivial); }
    auto rank() const { return std::pair(quality(), draft.price + judgement.extraCost); }
  };

  PatchSearch(const CodeOutline &original, const ThreadSurvey &survey, const SyncOptions &options,
              const Budget &budget);

  /// Returns the best patches, which all have the same quality.
  std::vector<FoundPatch> run();

  MutationStatistics statistics;
  std::string rejectionReason; ///< Why the first trivial patch was rejected, if one was.
  bool hasGivenUp = false;     ///< True if drafts remain that the search would have tried under a time limit.

private:
  struct BaseDraft {
    Draft draft;
    SymptomKeys symptomKeys;
    unsigned unhelpfulEdits = 0; ///< The number of its edits that did not reduce the symptoms.
  };

  void extend(BaseDraft base, std::vector<Proposal> proposals);
  Judgement judgeWithin(const Draft &draft, Work limit, Work afterFinding);
  bool isWorthTrying(const Draft &draft) const;
  bool isAcceptable(const Judgement &judgement);
  void tryEdit(const BaseDraft &base, const Proposal &proposal);
  void keep(Draft draft, Judgement judgement);

  const SyncOptions &options;
  const Budget &budget;
  PatchJudge judge;
  std::deque<BaseDraft> bases;
  std::multimap<unsigned, std::pair<const BaseDraft *, Proposal>> frontier;
  llvm::DenseSet<uint64_t> tried; ///< The hashes of the texts tried so far.
  std::vector<FoundPatch> found;  ///< Sorted by rank.
  Work spent = 0, workLimit;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHSEARCH_H
