//===- Ranking.cpp - Ranking the candidate repairs ------------------------===//

#include "Ranking.h"

#include "RepairLog.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Returns true if a revision has a superfluous edit. Either a subset of its edits is a repair, or a repair with fewer
/// edits is worse only in flaws that no goal asks about.
bool Ranking::hasNeedlessEdit(const Revision &revision) const {
  ArrayRef<FoundRepair::Change> all = revision.repair.changes;
  auto isAmong = [&](const FoundRepair::Change &one) {
    return any_of(all, [&](const FoundRepair::Change &other) {
      return one.definition == other.definition && one.description == other.description;
    });
  };
  auto leadsOnlyByFlaws = [&](const Revision &other) {
    return revision.isGuess() && revision.violatedGoalCount == other.violatedGoalCount &&
           revision.remainingFaultCounts() < other.remainingFaultCounts() && revision.runDistance >= other.runDistance;
  };
  return all.size() > 1 && any_of(revisions, [&](const Revision &part) {
           return part.outcome == Outcome::Proved && part.isAcceptable() && part.repair.changes.size() < all.size() &&
                  (all_of(part.repair.changes, isAmong) || leadsOnlyByFlaws(part));
         });
}

static bool changesThreadBehavior(const Revision &revision) {
  return revision.runDistance && revision.runDistance->changesThreadBehavior;
}

static bool completesPath(const Revision *revision) {
  return revision->isCommonFix() && revision->hasEditOfKind({EditKind::CompletePath, EditKind::UndoUpdate});
}

/// Returns true if a guess loses more of what the threads did than `other`. A completed path is meant to change how its
/// thread goes on, so that is not held against it.
static bool disturbsThreadsMore(const Revision &guess, const Revision &other) {
  return changesThreadBehavior(guess) && !changesThreadBehavior(other) && !completesPath(&guess);
}

/// Returns true if a guess is not worth reporting beside the repairs that are already chosen.
bool Ranking::isRedundantGuess(const Revision &revision, ArrayRef<Revision *> chosen) const {
  if (listsAllGuesses || !revision.isGuess() || chosen.empty())
    return false;
  if (revision.penalties.missingActions > chosen.front()->penalties.missingActions)
    return true;
  // Beside a completed path, neither an arbitrary statement nor one in more paths is a further idea.
  if (const auto *completed = find_if(chosen, completesPath);
      completed != chosen.end() && (revision.hasEditOfKind({EditKind::InsertStep, EditKind::InsertNovelCode}) ||
                                    (completesPath(&revision) && revision.statementSpan > (*completed)->statementSpan)))
    return true;
  // Common fixes and reorderings are chosen for their form, and the size and distance of other edits say little about
  // them. So they neither displace other guesses nor are displaced, except by a repair that does less harm.
  auto isChosenByForm = [](const Revision *one) { return one->isGuess() && (one->isCommonFix() || one->isReordering); };
  const auto *measured = find_if_not(chosen, isChosenByForm);
  if (isChosenByForm(&revision) || measured == chosen.end())
    return disturbsThreadsMore(revision, *chosen.front()) ||
           revision.remainingFaultCounts() > chosen.front()->remainingFaultCounts();
  const Revision &best = **measured;
  // Beside a verified repair, report one unverified guess, and only if the user asked for alternatives.
  if (!best.isGuess())
    return chosen.size() > 1 || settings.maxAlternatives == 1;
  // If the best guess keeps all sampled passing runs, report only guesses that are equally good.
  if (keepsPassingRuns(best))
    return revision.editWeight > best.editWeight || revision.runDistance > RunDistance();
  // Drop a guess that is no smaller than the best and deviates more from the passing runs. A typo fix has no measured
  // distance, so if the best is one, also require that the guess changes at least as many runs.
  return best.runDistance && revision.runDistance > best.runDistance && revision.editWeight >= best.editWeight &&
         (best.penalties.isLargerThanTypoFix || revision.penalties.changedRuns >= best.penalties.changedRuns);
}

/// Returns true if a candidate is classified as a typo fix (a slip), but a smaller edit works too, which suggests that
/// there was no typo.
bool Ranking::isDoubtfulSlip(const Revision &revision) const {
  return revision.repair.kind == RepairKind::Slip && any_of(revisions, [&](const Revision &other) {
           return other.outcome >= Outcome::Passes && other.isAcceptable() && other.editWeight < revision.editWeight &&
                  other.remainingFaultCounts() <= revision.remainingFaultCounts();
         });
}

/// Returns true if a new condition behaves like deleting its branch. Such a guard is never true, and counts as a guess.
bool Ranking::onlyDisablesBranch(const Revision &revision) {
  return revision.repair.kind == RepairKind::Condition && any_of(revisions, [&](const Revision &other) {
           return other.outcome >= Outcome::Passes && other.editKinds.size() == 1 &&
                  other.hasEditOfKind(EditKind::RemoveBranch) &&
                  other.repair.changes.front().definition == revision.repair.changes.front().definition &&
                  other.penalties.changedRuns == revision.penalties.changedRuns && !differInBehavior(&other, &revision);
         });
}

bool Ranking::differInBehavior(const Revision *better, const Revision *other) {
  auto [entry, isNew] = differenceCache.try_emplace({better, other});
  if (isNew)
    entry->second = judge.describeDifference(*better, *other);
  return entry->second.has_value();
}

size_t Ranking::countLostInterleavings(const Revision &revision) {
  auto [entry, isNew] = lostInterleavingCounts.try_emplace(&revision);
  if (isNew)
    entry->second = judge.countLostInterleavings(revision);
  return entry->second;
}

/// Returns true if `rival` is more plausible than `first`, although it has a worse rank. A lock makes threads wait, so
/// a lock-free synchronization or a common fix comes before it, and any reordering before a new mutex. A common fix
/// or a reordering also comes before all other guesses except the fix of a typo.
bool Ranking::mayOvertake(const Revision &rival, const Revision &first) const {
  if (rival.addsLock || first.isCommonFix() || rival.remainingFaultCounts() != first.remainingFaultCounts())
    return false;
  if (first.isGuess())
    return (rival.isCommonFix() || (rival.isReordering && !first.isReordering)) && !disturbsThreadsMore(rival, first) &&
           first.penalties.isLargerThanTypoFix && first.penalties.suppliesNoMissingStep;
  if (!first.addsLock || rival.repair.kind == RepairKind::Synchronization)
    return first.addsLock;
  // Wait for the proof of the lock. Without it, the rival has to compete with the other guesses.
  return first.outcome == Outcome::Proved && first.isAcceptable() && !changesThreadBehavior(rival) &&
         (rival.isCommonFix() || (rival.isReordering && first.hasEditOfKind(EditKind::NewLock)));
}

/// Returns the best of the `open` candidates. No rival overtakes a lock if it loses more interleavings than the lock.
Revision &Ranking::bestOf(ArrayRef<Revision *> open) {
  Revision &first = **std::ranges::min_element(open, {}, &Revision::rank);
  std::vector<Revision *> rivals;
  copy_if(open, std::back_inserter(rivals), [&](const Revision *other) { return mayOvertake(*other, first); });
  std::ranges::stable_sort(rivals, {}, &Revision::rank);
  for (Revision *rival : rivals)
    if (first.isGuess() || countLostInterleavings(*rival) <= countLostInterleavings(first))
      return *rival;
  return first;
}

/// Evaluates lazily: takes the top-ranked candidate, runs its next outstanding check, and ranks again, since the result
/// may lower its rank.
std::vector<Revision *> Ranking::proveBest(unsigned wanted, bool counts, bool isPatient) {
  std::vector<Revision *> open, variants, best;
  for (Revision &revision : revisions)
    if (revision.outcome >= Outcome::Passes && revision.isAcceptable() == counts)
      open.push_back(&revision);
  bool takesVariants = listsAllGuesses;
  for (uint64_t limit = judge.work + maxWork; best.size() < wanted;) {
    if (open.empty() && !std::exchange(takesVariants, true))
      open = variants;
    if (open.empty())
      break;
    Revision &revision = bestOf(open);
    if (!takesVariants && any_of(best, [&](const Revision *better) { return better->idea == revision.idea; })) {
      variants.push_back(&revision);
      std::erase(open, &revision);
      continue;
    }
    if (isRedundantGuess(revision, best)) {
      std::erase(open, &revision);
      continue;
    }
    if (!revision.isGuess() && revision.repair.justification.empty()) {
      // Demote a candidate to a guess without a proof attempt if it is unacceptable, a doubtful typo fix, or only
      // disables a branch.
      if (counts && !isDoubtfulSlip(revision) && !onlyDisablesBranch(revision))
        judge.proveClaim(revision);
      else
        revision.repair.kind = RepairKind::Guess;
      logRepair([&] { return "claim checked: " + describeRevision(revision); });
      continue;
    }
    if (revision.isGuess() && !revision.runDistance && revision.penalties.suppliesNoMissingStep && counts &&
        settings.allowsGuess) {
      // Reserve half of the work for proofs. Revisions that are not measured by then rank last.
      revision.runDistance =
          hasWorkLeft(limit - maxWork / 2) ? judge.runDistanceOf(revision) : RunDistance{true, SIZE_MAX};
      if (!revision.penalties.isLargerThanTypoFix)
        revision.runDistance->meanEditDistance = 0;
      continue;
    }
    bool isDue = revision.outcome == Outcome::Passes ||
                 (revision.outcome == Outcome::Undecided && isPatient && retriedRevisions.insert(&revision).second);
    // A candidate that loses behavior was not checked against the other goals, so it may be ranked too high. Allow its
    // proof only half of the work.
    uint64_t ownLimit = revision.losesBehavior ? limit - maxWork / 2 : limit;
    bool isWanted = revision.isAcceptable() == counts &&
                    (isDue ? hasWorkLeft(ownLimit) : revision.outcome == Outcome::Proved) &&
                    (settings.allowsGuess || !revision.isGuess()) && !hasNeedlessEdit(revision) &&
                    all_of(best, [&](const Revision *better) { return differInBehavior(better, &revision); });
    if (isWanted && isDue) {
      ++proofAttemptCount;
      judge.prove(revision, isPatient);
      logRepair([&] { return "checked in full: " + describeRevision(revision); });
      continue;
    }
    if (isWanted)
      best.push_back(&revision);
    std::erase(open, &revision);
  }
  return best;
}

/// Explains for the log why proveBest() chose or rejected a passing revision. It does not call the judge, so logging
/// cannot change the result.
std::string Ranking::explainSelection(const Revision &revision, ArrayRef<Revision *> best) const {
  if (is_contained(best, &revision))
    return revision.isAcceptable() ? "chosen" : "chosen for lack of one that counts";
  if (!revision.isAcceptable())
    return "does not count";
  if (hasNeedlessEdit(revision))
    return "a part of it is enough";
  if (isRedundantGuess(revision, best))
    return "a better one leaves no need for this guess";
  for (const Revision *better : best)
    if (auto found = differenceCache.find({better, &revision}); found != differenceCache.end() && !found->second)
      return "behaves like a better one";
  if (any_of(best, [&](const Revision *better) { return better->idea == revision.idea; }))
    return "a better one has the same idea";
  if (!best.empty() && best.back()->isAcceptable() && best.back()->rank() <= revision.rank())
    return best.back()->rank() == revision.rank() ? "ties with one that was tried earlier" : "ranks lower";
  if (revision.addsLock && lostInterleavingCounts.contains(&revision))
    return "another keeps as many runs without a lock";
  return "no proof within the work";
}

void Ranking::logRanking(ArrayRef<Revision *> best, uint64_t candidates) const {
  if (!isRepairLogged())
    return;
  std::vector<const Revision *> passing;
  for (const Revision &revision : revisions)
    if (revision.outcome >= Outcome::Passes)
      passing.push_back(&revision);
  std::ranges::stable_sort(passing, {},
                           [](const Revision *one) { return std::pair(!one->isAcceptable(), one->rank()); });
  logRepair([&] { return formatv("final order of the {0} of {1} edits that pass", passing.size(), candidates).str(); });
  size_t place = 0;
  for (const Revision *revision : passing)
    logRepair([&] {
      return formatv("place {0}, {1}: {2}", ++place, explainSelection(*revision, best), describeRevision(*revision))
          .str();
    });
}

} // namespace tenon
