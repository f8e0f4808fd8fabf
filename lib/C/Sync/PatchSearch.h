//===- PatchSearch.h - Combining edits ------------------------------------===//
//
// Drafts are tried from the cheapest. One that is still faulty gets edits of its own, for what is wrong with it then.
// These come early if it has fewer symptoms than the draft that it was made from, and late otherwise.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_PATCHSEARCH_H
#define TENON_LIB_C_SYNC_PATCHSEARCH_H

#include "PatchJudge.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::sync {

class PatchSearch {
public:
  struct Found {
    Draft draft;
    Judgement judgement;

    auto quality() const { return std::pair(judgement.standing, judgement.isTrivial); }
    auto rank() const { return std::pair(quality(), draft.price + judgement.surcharge); }
  };

  PatchSearch(const CodeOutline &original, const ThreadSurvey &survey, const SyncOptions &options,
              const Budget &budget);

  /// Returns the best patches, which all have the same quality.
  std::vector<Found> run();

  MutationStatistics statistics;
  std::string refusal;     ///< This is why the first trivial patch was left out, if one was.
  bool hasGivenUp = false; ///< Drafts were left that a time limit would have let it try.

private:
  struct Base {
    Draft draft;
    Complaints complaints;
    unsigned detours = 0; ///< So many of its edits have not lessened the symptoms.
  };

  void extend(Base base, std::vector<Proposal> proposals);
  Judgement judgeWithin(const Draft &draft, Work limit, Work afterFinding);
  bool isWorthTrying(const Draft &draft) const;
  bool admits(const Judgement &judgement);
  void tryEdit(const Base &base, const Proposal &proposal);
  void keep(Draft draft, Judgement judgement);

  const SyncOptions &options;
  const Budget &budget;
  PatchJudge judge;
  std::deque<Base> bases;
  std::multimap<unsigned, std::pair<const Base *, Proposal>> open;
  llvm::DenseSet<uint64_t> tried; ///< The hashes of texts.
  std::vector<Found> found;       ///< By rank.
  Work spent = 0, lastWork;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHSEARCH_H
