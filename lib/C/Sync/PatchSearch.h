//===- PatchSearch.h - Best-first search over combinations of edits -------===//
//
// Candidate patches are tried cheapest first. One that is still faulty is extended with edits for its remaining faults.
// These edits are tried early if the candidate has fewer faults than its parent, and late otherwise.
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
    CandidatePatch patch;
    Judgement judgement;

    auto quality() const { return std::pair(judgement.patchStatus, judgement.isTrivial); }
    auto rank() const { return std::pair(quality(), patch.price + judgement.extraCost); }
  };

  PatchSearch(const CodeOutline &original, const ThreadSurvey &survey, const SyncRepairOptions &options,
              const Budget &budget);

  /// Returns the best patches, which all have the same FoundPatch::quality().
  std::vector<FoundPatch> run();

  MutationStatistics statistics;
  std::string rejectionReason; ///< Why the first patch that made the goals hold was rejected as trivial or unverified,
                               ///< if one was.
  bool hasGivenUp = false; ///< True if candidates remain untried, which the search would have gone on with if the user
                           ///< had set a timeout.

private:
  struct ParentPatch {
    CandidatePatch patch;
    SymptomKeys symptomKeys;
    unsigned unhelpfulEditCount = 0; ///< The number of the patch's edits that did not reduce the set of faults.
  };

  void enqueueProposals(ParentPatch base, std::vector<Proposal> proposals);
  Judgement judgeWithWorkLimit(const CandidatePatch &draft, Work limit, Work afterFinding);
  bool isWorthTrying(const CandidatePatch &draft) const;
  bool isAcceptable(const Judgement &judgement);
  void tryEdit(const ParentPatch &base, const Proposal &proposal);
  void addFoundPatch(CandidatePatch draft, Judgement judgement);

  const SyncRepairOptions &options;
  const Budget &budget;
  PatchJudge judge;
  std::deque<ParentPatch> parentPatches;
  std::multimap<unsigned, std::pair<const ParentPatch *, Proposal>> frontier;
  llvm::DenseSet<uint64_t> triedTextHashes;
  std::vector<FoundPatch> foundPatches; ///< Sorted by rank.
  Work spentWork = 0, workLimit;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHSEARCH_H
