//===- Ranking.h - Ranking the candidate repairs --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RANKING_H
#define TENON_LIB_REPAIR_SELECTION_RANKING_H

#include "tenon/Repair/Selection/EditSearch.h"

#include <deque>

namespace tenon {

/// Holds and ranks the candidate repairs of a search. Proofs and comparisons with the passing runs are expensive, so
/// they are done lazily, only for a candidate that is currently among the best.
class Ranking {
public:
  /// With `listsAllGuesses`, a guess is returned even beside a clearly better repair.
  Ranking(EditJudge &judge, const RepairSettings &settings, uint64_t maxWork, bool listsAllGuesses,
          const Budget &budget)
      : judge(judge), settings(settings), maxWork(maxWork), listsAllGuesses(listsAllGuesses), budget(budget) {}

  /// Returns true if the repair is classified as verifiable, or is a guess that does not deviate from the sampled
  /// passing runs.
  bool keepsPassingRuns(const Revision &revision) const {
    return !revision.isGuess() || (judge.knowsPassingRuns() && revision.runDistance == RunDistance());
  }

  /// Returns up to `wanted` of the best candidates that are proved and differ in behavior. Considers the acceptable
  /// candidates if `counts` is true, and otherwise the unacceptable ones. Each call takes about `maxWork` at most.
  /// Candidates that repeat the Revision::idea of a better one come last.
  std::vector<Revision *> proveBest(unsigned wanted, bool counts, bool isPatient);
  /// Describes how a revision that proveBest() has returned differs from a better one.
  std::string differenceOf(const Revision *better, const Revision *other) {
    return differenceCache[{better, other}].value_or("");
  }
  /// Logs all passing revisions in rank order, the acceptable ones first.
  void logRanking(llvm::ArrayRef<Revision *> best, uint64_t candidates) const;

  std::deque<Revision> revisions;
  uint64_t proofAttemptCount = 0;

private:
  using Outcome = Assessment::Outcome;

  bool hasWorkLeft(uint64_t limit) const { return judge.work < limit && budget.exceeded() == Budget::Limit::None; }
  bool hasNeedlessEdit(const Revision &revision) const;
  bool isRedundantGuess(const Revision &revision, llvm::ArrayRef<Revision *> chosen) const;
  bool isDoubtfulSlip(const Revision &revision) const;
  bool onlyDisablesBranch(const Revision &revision);
  bool differInBehavior(const Revision *better, const Revision *other);
  size_t countLostInterleavings(const Revision &revision);
  bool mayOvertake(const Revision &rival, const Revision &first) const;
  Revision &bestOf(llvm::ArrayRef<Revision *> open);
  std::string explainSelection(const Revision &revision, llvm::ArrayRef<Revision *> best) const;

  EditJudge &judge;
  const RepairSettings &settings;
  uint64_t maxWork;
  bool listsAllGuesses;
  const Budget &budget;
  std::map<std::pair<const Revision *, const Revision *>, std::optional<std::string>> differenceCache;
  std::map<const Revision *, size_t> lostInterleavingCounts;
  std::set<const Revision *> retriedRevisions;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RANKING_H
