//===- EditSearch.cpp - The search for edits ------------------------------===//
//
// Most edits fail on a known failing run, and need no search. An edit is not even compiled in these cases:
// - The failing run does not reach the places that it changes, and no alphabet changes.
// - It unbalances a lock that the model acquires and releases in pairs.
// - It only moves or adds an action that nothing else names.
// - It uses a shared variable that only other systems of the file use.
//
// A real thread can seldom use shared variables and communicate in one step. So an edit may create such a step only in
// a component that already has one.
//
//===----------------------------------------------------------------------===//

#include "tenon/Repair/Selection/EditSearch.h"

#include "ConstantTests.h"
#include "Ranking.h"
#include "RepairLog.h"
#include "SharedWork.h"

#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Support/Tuning.h"

#include <format>

using namespace llvm;

namespace tenon {

namespace {

/// The result of the quick check of one edit.
struct QuickCheckResult {
  Assessment assessment;
  uint64_t work = 0;
};

void serializeMembers(Parcel &parcel, QuickCheckResult &quickCheck) {
  auto &[outcome, losesBehavior, addsFault, changesQuestion, depth, violatedGoalCount, penalties, notes] =
      quickCheck.assessment;
  parcel.serialize(outcome, losesBehavior, addsFault, changesQuestion, depth, violatedGoalCount, notes,
                   quickCheck.work);
  auto &[missingActions, failures, lostWork, exceedsTypo, changesCheckedValues, suppliesNoMissingStep, misplacedSteps,
         changedRuns] = penalties;
  parcel.serialize(missingActions, failures, lostWork, exceedsTypo, changesCheckedValues, suppliesNoMissingStep,
                   misplacedSteps, changedRuns);
}

/// Returns why an edit is rejected on the basis of its syntax or types alone, or an empty string.
StringRef staticRejectionReason(const ModelEdit &edit, ModelVersion &version, const Model &base) {
  if (version.unbalancesLock)
    return "it would take a lock again, release it unheld, or keep it on some way out";
  if (version.usesSharedInJointStep(base))
    return "it would use shared variables in a step with a partner";
  size_t constantTests = version.lowering() && edit.kind != EditKind::CopyStatement
                             ? countConstantComparisons(version.lowering()->theModel())
                             : 0;
  return constantTests > 0 && constantTests > countConstantComparisons(base) ? "a comparison would be constant" : "";
}

/// Returns the key of Revision::idea. Edits have the same idea if they take a lock, insert or move the same code, or
/// make the same kind of change to one line.
std::string ideaOf(const ModelEdit &edit, StringRef text, unsigned line) {
  if (edit.addsLock)
    return edit.kind == EditKind::NewLock ? "new lock" : "lock";
  const SourceEdit &first = edit.changes.front();
  bool insertsCode = first.length == 0 && edit.condition.empty();
  if (insertsCode || edit.kind == EditKind::MoveStatement)
    return codeWithoutLayout(insertsCode ? first.text : text.substr(first.offset, first.length)) +
           (edit.changes.size() > 1 ? " is moved" : "");
  return std::format("{} in line {}", std::to_underlying(edit.kind), line);
}

class EditSearch {
public:
  EditSearch(LoadedModel &original, StringRef file, EditJudge &judge, const RepairSettings &settings,
             const EditSearchOptions &options, const Budget &budget)
      : original(original), file(file), judge(judge), settings(settings), options(options), budget(budget) {}

  EditSearchResult run() {
    Revision unchanged;
    unchanged.repair.text = original.text();
    // Reserve a third of the work for combinations of edits.
    trySingleEdits(unchanged, options.maxEdits > 1 ? options.maxWork / 3 * 2 : options.maxWork);
    if (options.maxEdits > 1 && (!bestRepair || bestRepair->isGuess()))
      extendRevisions(bestPartialSyncRepairs(),
                      judge.work + (bestRepair ? workForBetterRepairs() / 2 : options.maxWork / 8));
    for (unsigned edits = 2; edits <= (bestRepair ? std::min(options.maxEdits, 2U) : options.maxEdits) &&
                             canGuessWin(edits * (weightOf({}) + 1) - 1);
         ++edits) {
      // Shorten the search if a repair meets all goals, unless it does so by changing the values that the goals check.
      bool isInHand = bestRepair && bestRepair->violatedGoalCount == 0 && !bestRepair->penalties.changesCheckedValues;
      uint64_t limit = isInHand ? workUntilFirstRepair + workForBetterRepairs()
                                : judge.work + options.maxWork / (edits == 2 ? 4 : 12);
      if (hasWorkLeft(limit))
        extendRevisions(revisionsWorthExtending(edits - 1), limit);
    }
    std::vector<Revision *> best = ranking.proveBest(wantedRepairCount(), /*counts=*/true, /*isPatient=*/true);
    if (best.empty() && options.allowsTrivial)
      best = ranking.proveBest(1, /*counts=*/false, /*isPatient=*/false);
    ranking.logRanking(best, result.candidateCount);
    result.proofAttemptCount = ranking.proofAttemptCount;
    for (Revision *revision : best) {
      FoundRepair &repair = result.repairs.emplace_back(revision->repair);
      repair.isAcceptable = revision->isAcceptable();
      repair.differenceFromBest = ranking.differenceOf(best.front(), revision);
    }
    for (const Revision &revision : ranking.revisions) {
      result.undecidedCount += revision.isAcceptable() && revision.outcome == Outcome::Undecided;
      result.unacceptableCount += !revision.isAcceptable() && revision.outcome >= Outcome::Passes;
    }
    return std::move(result);
  }

private:
  using Outcome = Assessment::Outcome;
  /// Edits are checked in parallel batches. Each batch is divided into independent slices, whose edits share
  /// counterexamples.
  static constexpr size_t FirstBatchSize = 16 * tuning::EditsPerQuickCheckSlice,
                          MaxBatchSize = 128 * tuning::EditsPerQuickCheckSlice;

  bool hasWorkLeft(uint64_t limit) const { return judge.work < limit && budget.exceeded() == Budget::Limit::None; }
  unsigned wantedRepairCount() const {
    return bestRepair && !bestRepair->isGuess() ? options.maxAlternatives
                                                : std::max(options.maxAlternatives, options.maxGuesses);
  }
  bool wantsAllRepairs() const { return options.maxAlternatives == std::numeric_limits<unsigned>::max(); }
  /// Returns true if unverified repairs (guesses) should be reported even when a clearly better repair is known.
  bool wantsInferiorGuesses() const { return options.listsAllGuesses || needsRunnerUp; }
  /// Returns true if the best repair so far is unverified and deviates from the passing runs, so that a larger edit
  /// could still beat it.
  bool isBestADeviatingGuess() const {
    return bestRepair && bestRepair->isGuess() && bestRepair->runDistance > RunDistance();
  }
  /// Returns true if an unverified repair of this edit weight could beat the best repair so far. A heavier one can win
  /// only if the best repair changes a thread's sequence of actions.
  bool canGuessWin(unsigned weight) const {
    return settings.allowsGuess &&
           (!bestRepair || (bestRepair->isGuess() &&
                            (weight <= bestRepair->editWeight || bestRepair->runDistance >= RunDistance{true, 0})));
  }

  /// Tries all single edits, starting with those that add synchronization and the common fixes. If one of these cannot
  /// be beaten, skips the other edits, whose conditions are costly to compute.
  void trySingleEdits(const Revision &unchanged, uint64_t limit) {
    DefinitionGraph mentions(original);
    std::vector<ModelEdit> first;
    if (judge.canProveClaims())
      first = judge.synchronizationEditsFor(original, mentions);
    bool hasSynchronized = !first.empty();
    bool hasTriedAll = tryEdits(std::move(first), unchanged, original, mentions, limit);
    std::vector<ModelEdit> common = judge.commonFixesFor(original, mentions);
    dropUnwantedGuesses(common, unchanged, original.text());
    // Any common fix that does not fit into its share of the work gets another turn among the other edits.
    bool hasTriedCommonFixes = !common.empty() && tryEdits(std::move(common), unchanged, original, mentions,
                                                           std::min(limit, judge.work + options.maxWork / 8));
    if (bestRepair && !wantsInferiorGuesses() && !bestRepair->isGuess() && bestRepair->isFlawless() &&
        (judge.failureNeedsPreemption() || bestRepair->editWeight == weightOf({})))
      return;
    uint64_t before = judge.work;
    std::vector<ModelEdit> rest = candidatesFor(unchanged, original, mentions);
    workUntilFirstRepair += judge.work - before;
    erase_if(rest, [&](const ModelEdit &edit) {
      return (hasSynchronized && edit.claimedKind == RepairKind::Synchronization) ||
             (hasTriedCommonFixes && isCommonFix(edit.kind));
    });
    result.hasTriedAllSingleEdits = tryEdits(std::move(rest), unchanged, original, mentions, limit) && hasTriedAll;
  }

  void extendRevisions(const std::vector<Revision> &parents, uint64_t limit) {
    limit = std::min(limit, options.maxWork);
    for (const Revision &parent : parents) {
      bool canWin = parent.isGuess() ? canGuessWin(weightWithAddedEdit(parent, weightOf({})))
                                     : !bestRepair || bestRepair->isGuess();
      if (!canWin || !hasWorkLeft(limit))
        continue;
      if (LoadedModel base(parent.repair.text, file, settings.sema, budget, original.frontend().overlay);
          base.isLoaded()) {
        logRepair([&] { return "going on from: " + describeRevision(parent); });
        uint64_t ownLimit = judge.work + (limit - judge.work) / (parent.isGuess() ? 3 : 8);
        DefinitionGraph mentions(base);
        tryEdits(candidatesFor(parent, base, mentions), parent, base, mentions, ownLimit);
      }
    }
  }

  static constexpr EditKind CodeAddingEditKinds[] = {EditKind::CopyBranch,        EditKind::InsertStep,
                                                     EditKind::InsertMissingStep, EditKind::ReplaceOperand,
                                                     EditKind::ChangeNextState,   EditKind::ChangeAlphabet};

  /// Returns the total weight after adding an edit of weight `more`. Each edit after the first costs one extra, since
  /// the user must review another place.
  static unsigned weightWithAddedEdit(const Revision &parent, unsigned more) {
    return parent.editWeight + more + unsigned(!parent.editKinds.empty());
  }

  Revision revisionWithEdit(const Revision &parent, const ModelEdit &edit, const StringSet<> &changed) const {
    StringRef text = parent.repair.text;
    Revision child;
    child.repair.text = applyEdits(text, edit.changes);
    child.repair.changes = parent.repair.changes;
    auto line = static_cast<unsigned>(text.take_front(edit.changes.front().offset).count('\n') + 1);
    // Map the line back to the original text, since an earlier edit may have shifted it.
    if (!child.repair.changes.empty() && line > child.repair.changes.front().line)
      line = std::max<size_t>(child.repair.changes.front().line, line + original.text().count('\n') - text.count('\n'));
    child.repair.changes.push_back({edit.definition.str(), edit.description, line, edit.condition, edit.kind});
    child.repair.kind = edit.claimedKind;
    child.slipEvidence = edit.typoEvidence;
    child.slipActions = parent.slipActions;
    append_range(child.slipActions, edit.actionNames);
    child.statementSpan = parent.statementSpan + edit.statementSpan;
    child.affectedDefinitions = parent.affectedDefinitions;
    for (StringRef name : changed.keys())
      child.affectedDefinitions.insert(name);
    child.editWeight = weightWithAddedEdit(parent, edit.weight());
    child.addsLock = parent.addsLock || edit.addsLock;
    child.isReordering = parent.editKinds.empty() && edit.claimedKind == RepairKind::Synchronization &&
                         is_contained({EditKind::SwapSteps, EditKind::MoveStatement}, edit.kind);
    child.idea = parent.idea + ideaOf(edit, text, line);
    child.changesValues = parent.changesValues || edit.changesValues;
    child.hasSynthesizedCondition = edit.hasComputedCondition || edit.hasAbducedCondition;
    child.editKinds = parent.editKinds;
    child.editKinds.push_back(edit.kind);
    return child;
  }

  /// Runs `task` and returns the judge's work for it. Restores the judge's counter, so that the total is the same
  /// whether or not this runs in a worker process.
  uint64_t measureWorkOf(function_ref<void()> task) {
    uint64_t before = judge.work;
    task();
    return std::exchange(judge.work, before) - before;
  }

  QuickCheckResult quickCheckEdit(const ModelEdit &edit, const Revision &parent, LoadedModel &base,
                                  DefinitionGraph &mentions) {
    QuickCheckResult quickCheck;
    ModelVersion version(base, mentions, edit.changes, settings, budget, judge.maxStates, &judge.locks);
    StringRef objection = staticRejectionReason(edit, version, base.theModel());
    if (!objection.empty() && isRepairLogged())
      quickCheck.assessment.logNotes = {objection.str()};
    if (version.lowering() && objection.empty())
      quickCheck.work = measureWorkOf([&] {
        quickCheck.assessment =
            judge.quickCheck(*version.lowering(), revisionWithEdit(parent, edit, version.affectedDefinitions));
      });
    // Some errors show only when the judge lowers the version.
    if (isRepairLogged() && !version.lowering() && objection.empty())
      quickCheck.assessment.logNotes = {"it does not compile: " + version.firstError()};
    quickCheck.work += version.work;
    return quickCheck;
  }

  /// Runs the quick check on each edit of a batch, in parallel if there are worker processes.
  std::vector<QuickCheckResult> quickCheckBatch(ArrayRef<const ModelEdit *> batch, const Revision &parent,
                                                LoadedModel &base, DefinitionGraph &mentions) {
    std::vector<QuickCheckResult> results = computeInSlices<QuickCheckResult>(
        batch.size(), tuning::EditsPerQuickCheckSlice, settings.check.jobs, budget, [&](size_t i) {
          if (i % tuning::EditsPerQuickCheckSlice == 0)
            judge.clearCachedCounterexamples();
          return quickCheckEdit(*batch[i], parent, base, mentions);
        });
    judge.clearCachedCounterexamples();
    return results;
  }

  /// Returns the work to spend on better repairs after the first is found. It is about half of the work so far, so that
  /// the search time scales with the model. A common fix is found at once, so it gets the most.
  uint64_t workForBetterRepairs() const {
    if (bestRepair && bestRepair->isCommonFix() && bestRepair->isGuess())
      return options.maxWork / 12;
    return std::clamp(workUntilFirstRepair / 2, options.maxWork / 48, options.maxWork / 12);
  }

  /// Returns true if edits of this weight are no longer worth trying, given the best repair so far. `isGuess` asks
  /// about edits that cannot be verified against the passing runs.
  bool canSkipEditsOfWeight(unsigned weight, bool isGuess) {
    if (!bestRepair || wantsAllRepairs())
      return false;
    if (judge.work > options.maxWorkForHeavierEdits && weight >= bestRepair->editWeight &&
        bestRepair->violatedGoalCount == 0 && bestRepair->penalties.lostBehaviorCount == 0)
      return true;
    auto hasUsed = [&](uint64_t work) { return judge.work - workUntilFirstRepair > work; };
    // Keep searching if goals are still violated, since any edit may fix more. For other flaws, which the user did not
    // ask about, try only small edits.
    if (bestRepair->violatedGoalCount > 0 || (!bestRepair->isFlawless() && weight <= MaxSmallEditWeight))
      return hasUsed(options.maxWork / 5);
    if (hasUsed(workForBetterRepairs()))
      return true;
    bool canWin = std::pair(isGuess, weight) <= std::pair(bestRepair->isGuess(), bestRepair->editWeight);
    // Unverified edits would not be reported beside this best repair. Try them only if they are no heavier, and only if
    // the best repair is itself a guess or a typo fix, which they could call into question.
    if (isGuess && !wantsInferiorGuesses() && bestRepair->isFlawless() && ranking.keepsPassingRuns(*bestRepair))
      return weight > bestRepair->editWeight ||
             !is_contained({RepairKind::Guess, RepairKind::Slip}, bestRepair->repair.kind);
    return !canWin && !isBestADeviatingGuess() &&
           ((!bestRepair->isFlawless() && !bestRepair->isGuess()) ||
            ranking.proveBest(wantedRepairCount(), /*counts=*/true, /*isPatient=*/false).size() == wantedRepairCount());
  }

  /// Returns true if the best repair is a synchronization that fixes all goals. Only a typo fix can then be more
  /// plausible.
  bool isBestAFullSyncRepair() const {
    return bestRepair && bestRepair->repair.kind == RepairKind::Synchronization && bestRepair->violatedGoalCount == 0 &&
           !wantsInferiorGuesses() && !wantsAllRepairs();
  }

  /// Returns true if an edit is too implausible to compete with the best repair. Made-up values can fit any single
  /// model. So a made-up statement competes only with a guess that deviates from the passing runs, and a replaced value
  /// only with a repair that leaves faults.
  bool isTooImplausible(const ModelEdit &edit) const {
    if (!bestRepair || bestRepair->violatedGoalCount > 0 || wantsInferiorGuesses() || wantsAllRepairs())
      return false;
    if (isBestAFullSyncRepair() && edit.claimedKind != RepairKind::Synchronization)
      return edit.weight() > weightOf({});
    return bestRepair->isFlawless() && ((edit.kind == EditKind::InsertNovelCode && !isBestADeviatingGuess()) ||
                                        (edit.kind == EditKind::ReplaceStep && edit.changesValues));
  }

  /// Returns true if an edit must be tried even when edits of its weight are skipped. A lock-free synchronization can
  /// beat one that adds a lock, a verifiable computed condition beats any guess, and a common fix can beat both.
  bool canBeatBestDespiteWeight(const ModelEdit &edit) const {
    if (bestRepair && isCommonFix(edit.kind))
      return bestRepair->addsLock || bestRepair->isGuess() || options.maxAlternatives > 1;
    return bestRepair &&
           ((bestRepair->addsLock && edit.claimedKind == RepairKind::Synchronization && !edit.addsLock) ||
            (bestRepair->isGuess() && edit.hasComputedCondition && edit.claimedKind != RepairKind::Guess));
  }

  /// Marks the edits that cannot be verified as guesses, and removes these if the user forbids them.
  void dropUnwantedGuesses(std::vector<ModelEdit> &edits, const Revision &parent, StringRef text) {
    if (!parent.repair.changes.empty() || !judge.canProveClaims())
      for (ModelEdit &edit : edits)
        edit.claimedKind = RepairKind::Guess;
    // Keep the smallest guesses anyway. If one works, a supposed typo fix is in doubt.
    if (!settings.allowsGuess)
      filterEdits(edits, text, "it would be a guess", [&] {
        erase_if(edits, [](const ModelEdit &edit) {
          return edit.claimedKind == RepairKind::Guess && edit.weight() >= MaxSmallEditWeight;
        });
      });
  }

  /// Returns the edits of `base` that may be combined with the edits of `parent`.
  std::vector<ModelEdit> candidatesFor(const Revision &parent, LoadedModel &base, DefinitionGraph &mentions) {
    std::vector<ModelEdit> edits = parent.isGuess()
                                       ? judge.editsFor(base, mentions, /*withConditions=*/!isBestAFullSyncRepair())
                                       : judge.synchronizationEditsFor(base, mentions);
    judge.work += edits.size() * tuning::WorkPerGeneratedEdit;
    auto leaveOut = [&](StringRef why, function_ref<bool(const ModelEdit &)> isLeftOut) {
      filterEdits(edits, base.text(), why, [&] { erase_if(edits, isLeftOut); });
    };
    // A pair of edits can be verified only if both are synchronizations. Within one definition they must also be of the
    // same kind, or the second might merely compensate for the first.
    if (!parent.isGuess()) {
      const FoundRepair::Change &first = parent.repair.changes.front();
      leaveOut("it does not complete the synchronization",
               [&](const ModelEdit &edit) { return edit.definition == first.definition && edit.kind != first.kind; });
      return edits;
    }
    // A revision that passes but has a new fault may just lack a matching edit, such as an `unlock()` on some exit
    // path.
    if (parent.outcome >= Outcome::Passes)
      leaveOut("a text that passes is edited only in the same definition",
               [&](const ModelEdit &edit) { return edit.definition != parent.repair.changes.back().definition; });
    dropUnwantedGuesses(edits, parent, base.text());
    if (parent.repair.changes.empty())
      return edits;
    // Two large edits, or two additions, amount to a redesign. A second edit that changes values could make almost any
    // test pass.
    leaveOut("a further edit must be small, keep the values, and not add something again", [&](const ModelEdit &edit) {
      return edit.weight() > MaxSmallEditWeight || edit.changesValues ||
             (parent.hasEditOfKind(CodeAddingEditKinds) && is_contained(CodeAddingEditKinds, edit.kind));
    });
    leaveOut("the best repair so far is lighter",
             [&](const ModelEdit &edit) { return !canGuessWin(weightWithAddedEdit(parent, edit.weight())); });
    return edits;
  }

  /// Checks the edits in batches until `limit`, and updates the best repair. Returns true if all of them were tried.
  bool tryEdits(std::vector<ModelEdit> edits, const Revision &parent, LoadedModel &base, DefinitionGraph &mentions,
                uint64_t limit) {
    if (edits.empty())
      return true;
    bool isFirst = parent.repair.changes.empty();
    logCandidates(edits);
    // Try synchronizations first, since there are few and each beats all guesses. Try invented statements last, since
    // they outnumber all other edits and would use up the work.
    auto turnOf = [](const ModelEdit &edit) {
      return std::tuple(edit.claimedKind != RepairKind::Synchronization, edit.kind == EditKind::InsertNovelCode,
                        edit.weight());
    };
    // Within each group, first try the edits for which the model shows signs of a typo, in case the work runs out.
    std::ranges::stable_sort(edits, {}, [&](const ModelEdit &edit) {
      return std::pair(turnOf(edit), edit.typoEvidence.empty() && edit.kind != EditKind::InsertMissingStep);
    });
    ArrayRef<ModelEdit> rest = edits;
    bool hasTriedAll = true;
    // Start with small batches and grow them, so that the search stops in time if the checks are expensive.
    for (size_t size = FirstBatchSize; !rest.empty() && hasWorkLeft(limit);) {
      unsigned weight = weightWithAddedEdit(parent, rest.front().weight());
      bool wantsGuesses =
          (!isFirst && parent.isGuess() && canGuessWin(weight)) || !canSkipEditsOfWeight(weight, /*isGuess=*/true);
      bool wantsClaims = wantsGuesses || (judge.canProveClaims() && !canSkipEditsOfWeight(weight, /*isGuess=*/false));
      auto isWanted = [&](const ModelEdit &edit) {
        return ((edit.claimedKind == RepairKind::Guess ? wantsGuesses : wantsClaims) && !isTooImplausible(edit)) ||
               canBeatBestDespiteWeight(edit);
      };
      auto isInTurn = [&, turn = turnOf(rest.front())](const ModelEdit &edit) { return turnOf(edit) == turn; };
      std::vector<const ModelEdit *> coming;
      for (const ModelEdit &edit : rest.take_front(MaxBatchSize).take_while(isInTurn))
        if (isWanted(edit))
          coming.push_back(&edit);
      judge.prefetchEdits(coming);
      std::vector<const ModelEdit *> batch;
      for (; !rest.empty() && isInTurn(rest.front()) && batch.size() < size; rest = rest.drop_front()) {
        hasTriedAll &= isWanted(rest.front());
        if (!isWanted(rest.front()))
          logUntried(rest.front(), base.text(), "a repair is in hand, and little is to be gained");
        else if (!judge.canAffectFailure(rest.front()))
          logUntried(rest.front(), base.text(), "the counterexample does not come to this place");
        else
          batch.push_back(&rest.front());
      }
      uint64_t before = judge.work;
      std::vector<QuickCheckResult> results = quickCheckBatch(batch, parent, base, mentions);
      if (isRepairLogged() && budget.exceeded() != Budget::Limit::None)
        logRepair([] { return "the budget has ended, so the next edits may fail only for that reason"; });
      for (auto [edit, quickCheck] : zip(batch, results))
        recordQuickCheck(parent, *edit, quickCheck, mentions.definitionsAffectedBy(base, edit->changes));
      size = judge.work - before < options.maxWork / (bestRepair ? 400 : 100) ? std::min(2 * size, MaxBatchSize)
                                                                              : FirstBatchSize;
      std::vector<Revision *> best = ranking.proveBest(1, /*counts=*/true, /*isPatient=*/false);
      if (!bestRepair)
        workUntilFirstRepair = judge.work;
      bestRepair = best.empty() ? nullptr : best.front();
      judge.hasRepair = bestRepair != nullptr;
      needsRunnerUp = bestRepair && !bestRepair->isGuess() && settings.maxAlternatives > 1 &&
                      ranking.proveBest(2, /*counts=*/true, /*isPatient=*/false).size() < 2;
      if (bestRepair)
        judge.announceBest(*bestRepair);
      budget.progress({.text = std::to_string(result.candidateCount) + " edits tried, " +
                               (bestRepair ? "a repair found" : "no repair so far")});
    }
    logUntried(rest, base.text(), "the work or the budget has run out");
    return hasTriedAll && rest.empty();
  }

  void recordQuickCheck(const Revision &parent, const ModelEdit &edit, const QuickCheckResult &quickCheck,
                        const StringSet<> &changed) {
    ++result.candidateCount;
    judge.work += quickCheck.work;
    result.refutedCount += quickCheck.assessment.outcome < Outcome::Passes;
    auto assessed = [&] {
      Revision revision = revisionWithEdit(parent, edit, changed);
      static_cast<Assessment &>(revision) = quickCheck.assessment;
      revision.penalties.misplacedSteps = parent.penalties.misplacedSteps + edit.misplacedStepCount;
      revision.penalties.changesCheckedValues = edit.changesCheckedValues;
      revision.penalties.isLargerThanTypoFix =
          revision.editWeight >= MaxSmallEditWeight ||
          !revision.hasEditOfKind({EditKind::ReplaceOperator, EditKind::UseRelatedConstruct, EditKind::SwapSteps});
      revision.penalties.suppliesNoMissingStep =
          !revision.hasEditOfKind({EditKind::InsertMissingStep, EditKind::ConnectPart});
      return revision;
    };
    logRepair([&] { return "tried: " + describeRevision(assessed()); });
    if (quickCheck.assessment.outcome == Outcome::Fails)
      return;
    Revision revision = assessed();
    if (parent.repair.changes.empty())
      result.suspectLines.insert(revision.repair.changes.front().line);
    if (revision.outcome == Outcome::Passes || edit.claimedKind == RepairKind::Synchronization ||
        edit.weight() <= MaxSmallEditWeight)
      ranking.revisions.push_back(std::move(revision));
  }

  /// Returns the few synchronization edits that still fail, but after the most steps. A second edit may complete them.
  std::vector<Revision> bestPartialSyncRepairs() const {
    std::vector<const Revision *> failing;
    for (const Revision &revision : ranking.revisions)
      if (revision.repair.kind == RepairKind::Synchronization && revision.outcome == Outcome::FailsLater)
        failing.push_back(&revision);
    std::ranges::stable_sort(failing, {},
                             [](const Revision *one) { return std::pair(~one->failureDepth, one->editWeight); });
    std::vector<Revision> parents;
    append_range(parents, make_pointee_range(ArrayRef(failing).take_front(tuning::MaxPartialSyncRepairs)));
    return parents;
  }

  /// Calls EditJudge::assessLosses() on the `failing` candidates in order, using at most about a sixteenth of the
  /// search's work limit. Returns how many were assessed.
  size_t assessLossesWithinLimit(ArrayRef<Revision *> failing) {
    uint64_t limit = std::min(options.maxWork, judge.work + options.maxWork / 16);
    size_t weighed = 0;
    while (weighed < failing.size() && hasWorkLeft(limit)) {
      ArrayRef<Revision *> batch = failing.drop_front(weighed).take_front(tuning::LossAssessmentBatchSize);
      std::vector<QuickCheckResult> results =
          computeInSlices<QuickCheckResult>(batch.size(), 1, settings.check.jobs, budget, [&](size_t i) {
            Revision revision = *batch[i];
            uint64_t work = measureWorkOf([&] { judge.assessLosses(revision); });
            if (isRepairLogged())
              append_range(revision.logNotes, revision.repair.drawbacks);
            return QuickCheckResult{revision, work};
          });
      for (auto [i, quickCheck] : enumerate(results)) {
        Revision &revision = *batch[i];
        static_cast<Assessment &>(revision) = quickCheck.assessment;
        judge.work += quickCheck.work;
        logRepair([&] { return "weighed for a further edit: " + describeRevision(revision); });
        revision.repair.kind = RepairKind::Guess;
      }
      weighed += batch.size();
    }
    return weighed;
  }

  /// Returns the candidates with `edits` edits that are most worth a further edit. First come those that still fail but
  /// lose no behavior, chosen for failing latest, having a computed condition, or changing least. Then come those that
  /// pass but add a new fault.
  std::vector<Revision> revisionsWorthExtending(size_t edits) {
    std::vector<Revision *> harmful, failing;
    for (Revision &revision : ranking.revisions)
      if (revision.editKinds.size() == edits) {
        if (revision.outcome == Outcome::FailsLater && (edits > 1 || revision.editWeight <= MaxSmallEditWeight))
          failing.push_back(&revision);
        else if (revision.outcome >= Outcome::Passes && revision.addsFault)
          harmful.push_back(&revision);
      }
    std::ranges::stable_sort(
        failing, {}, [](const Revision *one) { return std::pair(!one->hasSynthesizedCondition, ~one->failureDepth); });
    failing.resize(assessLossesWithinLimit(ArrayRef(failing).take_front(tuning::MaxAssessedFailingRepairs)));
    erase_if(failing, [](const Revision *one) { return one->losesBehavior || one->changesSpecification; });
    std::vector<Revision> parents;
    auto take = [&](std::vector<Revision *> &from, size_t count, auto key) {
      std::ranges::stable_sort(from, {}, key);
      for (size_t i = 0; i < count && !from.empty(); ++i, from.erase(from.begin()))
        parents.emplace_back(*from.front()).repair.kind = RepairKind::Guess;
    };
    // Alternate between the three orderings, since the work may suffice for only the first few revisions.
    for (size_t iteration = 0; iteration < tuning::ExtendedRepairsPerOrdering; ++iteration) {
      take(failing, 1, [](const Revision *one) {
        return std::tuple(one->addsFault, ~one->failureDepth, one->editWeight, !one->hasSynthesizedCondition,
                          one->penalties.changedRuns);
      });
      take(failing, 1, [](const Revision *one) { return std::tuple(!one->hasSynthesizedCondition, one->rank()); });
      take(failing, 1,
           [](const Revision *one) { return std::tuple(one->addsFault, one->editWeight, one->penalties.changedRuns); });
    }
    take(harmful, 2 * tuning::ExtendedRepairsPerOrdering,
         [](const Revision *one) { return std::tuple(one->losesBehavior, one->rank()); });
    return parents;
  }

  LoadedModel &original;
  StringRef file;
  EditJudge &judge;
  const RepairSettings &settings;
  const EditSearchOptions &options;
  const Budget &budget;
  Ranking ranking{judge, settings, options.maxWork / 4, options.listsAllGuesses, budget};
  const Revision *bestRepair = nullptr; ///< The best acceptable repair that is proved so far, or null.
  bool needsRunnerUp =
      false; ///< True if the user asked for alternatives, but the only repair so far is the verified `bestRepair`.
  uint64_t workUntilFirstRepair =
      0; ///< The judge's work, excluding what was spent on alternatives after a repair was found.
  EditSearchResult result;
};

} // namespace

EditSearchResult searchEdits(LoadedModel &original, StringRef file, EditJudge &judge, const RepairSettings &settings,
                             const EditSearchOptions &options, const Budget &budget) {
  return EditSearch(original, file, judge, settings, options, budget).run();
}

} // namespace tenon
