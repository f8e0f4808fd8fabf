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

using namespace llvm;

namespace tenon {

namespace {

/// The result of the quick check of one edit.
struct Look {
  Assessment assessment;
  uint64_t work = 0;
};

void serializeMembers(Parcel &parcel, Look &quickCheck) {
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
StringRef objectionTo(const ModelEdit &edit, ModelVersion &version, const Model &base) {
  if (version.unbalancesLock)
    return "it would take a lock again, release it unheld, or keep it on some way out";
  if (version.usesSharedInJointStep(base))
    return "it would use shared variables in a step with a partner";
  size_t constantTests =
      version.lowering() && edit.kind != EditKind::Copy ? countConstantTests(version.lowering()->theModel()) : 0;
  return constantTests > 0 && constantTests > countConstantTests(base) ? "a comparison would be constant" : "";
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
    if (options.maxEdits > 1 && (!leader || leader->isGuess()))
      goOnFrom(halfSynchronized(), judge.work + (leader ? workOfRivals() / 2 : options.maxWork / 8));
    for (unsigned edits = 2; edits <= (leader ? std::min(options.maxEdits, 2U) : options.maxEdits) &&
                             canGuessWin(edits * (weightOf({}) + 1) - 1);
         ++edits) {
      // Shorten the search if a repair meets all goals, unless it does so by changing the values that the goals check.
      bool isInHand = leader && leader->violatedGoalCount == 0 && !leader->penalties.changesCheckedValues;
      uint64_t limit =
          isInHand ? workUntilLeader + workOfRivals() : judge.work + options.maxWork / (edits == 2 ? 4 : 12);
      if (hasWorkLeft(limit))
        goOnFrom(promising(edits - 1), limit);
    }
    std::vector<Revision *> best = ranking.proveBest(countWanted(), /*counts=*/true, /*isPatient=*/true);
    if (best.empty() && options.allowsTrivial)
      best = ranking.proveBest(1, /*counts=*/false, /*isPatient=*/false);
    ranking.logOrder(best, result.candidates);
    result.proved = ranking.proofs;
    for (Revision *revision : best) {
      FoundRepair &repair = result.repairs.emplace_back(revision->repair);
      repair.counts = revision->counts();
      repair.difference = ranking.differenceOf(best.front(), revision);
    }
    for (const Revision &revision : ranking.revisions) {
      result.undecided += revision.counts() && revision.outcome == Outcome::Undecided;
      result.trivial += !revision.counts() && revision.outcome >= Outcome::Passes;
    }
    return std::move(result);
  }

private:
  using Outcome = Assessment::Outcome;
  /// Edits are checked in parallel batches. Each batch is divided into independent slices, whose edits share counterexamples.
  static constexpr size_t SliceSize = 3, FirstBatchSize = 16 * SliceSize, BatchSize = 128 * SliceSize;

  static constexpr uint64_t WorkOfWriting = 50; ///< The work that generating one edit is charged.

  bool hasWorkLeft(uint64_t limit) const { return judge.work < limit && budget.exceeded() == Budget::Limit::None; }
  unsigned countWanted() const {
    return leader && !leader->isGuess() ? options.alternatives : std::max(options.alternatives, options.guesses);
  }
  bool wantsAll() const { return options.alternatives == std::numeric_limits<unsigned>::max(); }
  /// Returns true if unverified repairs (guesses) should be reported even when a clearly better repair is known.
  bool wantsGuessesAnyway() const { return options.listsAllGuesses || lacksSecond; }
  /// Returns true if the best repair so far is unverified and deviates from the passing runs, so that a larger edit could still beat it.
  bool hasLooseGuess() const { return leader && leader->isGuess() && leader->runDistance > RunDistance(); }
  /// Returns true if an unverified repair of this edit weight could beat the best repair so far. A heavier one can win only if the best repair changes a thread's sequence of actions.
  bool canGuessWin(unsigned weight) const {
    return settings.allowsGuess && (!leader || (leader->isGuess() && (weight <= leader->weight ||
                                                                      leader->runDistance >= RunDistance{true, 0})));
  }

  /// Tries all single edits, starting with those that add synchronization. If one of these cannot be beaten, skips the other edits, whose conditions are costly to compute.
  void trySingleEdits(const Revision &unchanged, uint64_t limit) {
    DefinitionGraph mentions(original);
    std::vector<ModelEdit> first;
    if (judge.canProveClaims())
      first = judge.synchronizationsFor(original, mentions);
    bool hasSynchronized = !first.empty();
    bool hasTriedAll = tryEdits(std::move(first), unchanged, original, mentions, limit);
    if (leader && !wantsGuessesAnyway() && !leader->isGuess() && leader->isFlawless() &&
        (judge.isRace() || leader->weight == weightOf({})))
      return;
    uint64_t before = judge.work;
    std::vector<ModelEdit> rest = candidatesFor(unchanged, original, mentions);
    workUntilLeader += judge.work - before;
    erase_if(rest, [&](const ModelEdit &edit) { return hasSynchronized && edit.claim == RepairKind::Synchronization; });
    result.triedAll = tryEdits(std::move(rest), unchanged, original, mentions, limit) && hasTriedAll;
  }

  void goOnFrom(const std::vector<Revision> &parents, uint64_t limit) {
    limit = std::min(limit, options.maxWork);
    for (const Revision &parent : parents) {
      bool canWin = parent.isGuess() ? canGuessWin(weightAfter(parent, weightOf({}))) : !leader || leader->isGuess();
      if (!canWin || !hasWorkLeft(limit))
        continue;
      if (LoadedModel base(parent.repair.text, file, settings.sema, budget, original.frontend().overlay);
          base.isGood()) {
        logRepair([&] { return "going on from: " + describeRevision(parent); });
        uint64_t ownLimit = judge.work + (limit - judge.work) / (parent.isGuess() ? 3 : 8);
        DefinitionGraph mentions(base);
        tryEdits(candidatesFor(parent, base, mentions), parent, base, mentions, ownLimit);
      }
    }
  }

  static constexpr EditKind Adding[] = {EditKind::Borrow, EditKind::Insert, EditKind::Partner, EditKind::Operand,
                                        EditKind::NextState};

  /// Returns the total weight after adding an edit of weight `more`. Each edit after the first costs one extra, since
  /// the user must review another place.
  static unsigned weightAfter(const Revision &parent, unsigned more) {
    return parent.weight + more + unsigned(!parent.kinds.empty());
  }

  Revision revised(const Revision &parent, const ModelEdit &edit, const StringSet<> &changed) const {
    StringRef text = parent.repair.text;
    Revision child;
    child.repair.text = applyEdits(text, edit.changes);
    child.repair.changes = parent.repair.changes;
    auto line = static_cast<unsigned>(text.take_front(edit.changes.front().offset).count('\n') + 1);
    // Map the line back to the original text, since an earlier edit may have shifted it.
    if (!child.repair.changes.empty() && line > child.repair.changes.front().line)
      line = std::max<size_t>(child.repair.changes.front().line, line + original.text().count('\n') - text.count('\n'));
    child.repair.changes.push_back({edit.definition.str(), edit.description, line, edit.condition, edit.kind});
    child.repair.kind = edit.claim;
    child.evidence = edit.evidence;
    child.slipActions = parent.slipActions;
    append_range(child.slipActions, edit.actions);
    child.statementSpan = parent.statementSpan + edit.statementSpan;
    child.changed = parent.changed;
    for (StringRef name : changed.keys())
      child.changed.insert(name);
    child.weight = weightAfter(parent, edit.weight());
    child.addsLock = parent.addsLock || edit.addsLock;
    child.changesValues = parent.changesValues || edit.changesValues;
    child.hasFoundCondition = edit.hasComputedCondition || edit.isAbduced;
    child.kinds = parent.kinds;
    child.kinds.push_back(edit.kind);
    return child;
  }

  /// Runs `task` and returns the judge's work for it. Restores the judge's counter, so that the total is the same
  /// whether or not this runs in a worker process.
  uint64_t workOf(function_ref<void()> task) {
    uint64_t before = judge.work;
    task();
    return std::exchange(judge.work, before) - before;
  }

  Look lookAtOne(const ModelEdit &edit, const Revision &parent, LoadedModel &base, DefinitionGraph &mentions) {
    Look quickCheck;
    ModelVersion version(base, mentions, edit.changes, settings, budget, judge.maxStates, &judge.locks);
    StringRef objection = objectionTo(edit, version, base.theModel());
    if (!objection.empty() && isRepairLogged())
      quickCheck.assessment.notes = {objection.str()};
    if (version.lowering() && objection.empty())
      quickCheck.work = workOf([&] {
        quickCheck.assessment = judge.quickCheck(*version.lowering(), revised(parent, edit, version.changed));
      });
    // Some errors show only when the judge lowers the version.
    if (isRepairLogged() && !version.lowering() && objection.empty())
      quickCheck.assessment.notes = {"it does not compile: " + version.firstError()};
    quickCheck.work += version.work;
    return quickCheck;
  }

  /// Runs the quick check on each edit of a batch, in parallel if there are worker processes.
  std::vector<Look> lookAt(ArrayRef<const ModelEdit *> batch, const Revision &parent, LoadedModel &base,
                           DefinitionGraph &mentions) {
    std::vector<Look> looks =
        computeInSlices<Look>(batch.size(), SliceSize, settings.check.jobs, budget, [&](size_t i) {
          if (i % SliceSize == 0)
            judge.clearLearnedRuns();
          return lookAtOne(*batch[i], parent, base, mentions);
        });
    judge.clearLearnedRuns();
    return looks;
  }

  /// Returns the work to spend on better repairs after the first is found. It is about half of the work so far, so that
  /// the search time scales with the model.
  uint64_t workOfRivals() const { return std::clamp(workUntilLeader / 2, options.maxWork / 48, options.maxWork / 12); }

  /// Returns true if edits of this weight are no longer worth trying, given the best repair so far. `isGuess` asks about edits that cannot be verified against the passing runs.
  bool isSatisfied(unsigned weight, bool isGuess) {
    if (!leader || wantsAll())
      return false;
    if (judge.work > options.workForRivals && weight >= leader->weight && leader->violatedGoalCount == 0 &&
        leader->penalties.lostWork == 0)
      return true;
    auto hasUsed = [&](uint64_t work) { return judge.work - workUntilLeader > work; };
    // Keep searching if goals are still violated, since any edit may fix more. For other flaws, which the user did not
    // ask about, try only small edits.
    if (leader->violatedGoalCount > 0 || (!leader->isFlawless() && weight <= SmallWeight))
      return hasUsed(options.maxWork / 5);
    if (hasUsed(workOfRivals()))
      return true;
    bool canWin = std::pair(isGuess, weight) <= std::pair(leader->isGuess(), leader->weight);
    // Unverified edits would not be reported beside this best repair. Try them only if they are no heavier, and only if the best repair is itself a guess or a typo fix, which they could call into question.
    if (isGuess && !wantsGuessesAnyway() && leader->isFlawless() && ranking.keepsPassingRuns(*leader))
      return weight > leader->weight || !is_contained({RepairKind::Guess, RepairKind::Slip}, leader->repair.kind);
    return !canWin && !hasLooseGuess() &&
           ((!leader->isFlawless() && !leader->isGuess()) ||
            ranking.proveBest(countWanted(), /*counts=*/true, /*isPatient=*/false).size() == countWanted());
  }

  /// Returns true if the best repair is a synchronization that fixes all goals. Only a typo fix can then be more
  /// plausible.
  bool isSynchronized() const {
    return leader && leader->repair.kind == RepairKind::Synchronization && leader->violatedGoalCount == 0 &&
           !wantsGuessesAnyway() && !wantsAll();
  }

  /// Returns true if an edit is too implausible to compete with the best repair. Made-up values can fit any single model. So a made-up statement competes only with a guess that deviates from the passing runs, and a replaced value only with a repair that leaves faults.
  bool isFarFetched(const ModelEdit &edit) const {
    if (!leader || leader->violatedGoalCount > 0 || wantsGuessesAnyway() || wantsAll())
      return false;
    if (isSynchronized() && edit.claim != RepairKind::Synchronization)
      return edit.weight() > weightOf({});
    return leader->isFlawless() && ((edit.kind == EditKind::Invent && !hasLooseGuess()) ||
                                    (edit.kind == EditKind::Replace && edit.changesValues));
  }

  /// Returns true if an edit must be tried even when edits of its weight are skipped. A lock-free synchronization can beat one that adds a lock, and a verifiable computed condition beats any guess.
  bool canDisplaceLeader(const ModelEdit &edit) const {
    return leader && ((leader->addsLock && edit.claim == RepairKind::Synchronization && !edit.addsLock) ||
                      (leader->isGuess() && edit.hasComputedCondition && edit.claim != RepairKind::Guess));
  }

  /// Returns the edits of `base` that may be combined with the edits of `parent`.
  std::vector<ModelEdit> candidatesFor(const Revision &parent, LoadedModel &base, DefinitionGraph &mentions) {
    std::vector<ModelEdit> edits = parent.isGuess()
                                       ? judge.editsFor(base, mentions, /*withConditions=*/!isSynchronized())
                                       : judge.synchronizationsFor(base, mentions);
    judge.work += edits.size() * WorkOfWriting;
    auto leaveOut = [&](StringRef why, function_ref<bool(const ModelEdit &)> isLeftOut) {
      filterEdits(edits, base.text(), why, [&] { erase_if(edits, isLeftOut); });
    };
    // A pair of edits can be verified only if both are synchronizations. Within one definition they must also be of the same kind, or the second might merely compensate for the first.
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
    if (!parent.repair.changes.empty() || !judge.canProveClaims())
      for (ModelEdit &edit : edits)
        edit.claim = RepairKind::Guess;
    // Even if the user forbids unverified repairs, keep the smallest such edits. If one works, a supposed typo fix is in doubt.
    if (!settings.allowsGuess)
      leaveOut("it would be a guess",
               [](const ModelEdit &edit) { return edit.claim == RepairKind::Guess && edit.weight() >= SmallWeight; });
    if (parent.repair.changes.empty())
      return edits;
    // Two large edits, or two additions, amount to a redesign. A second edit that changes values could make almost any
    // test pass.
    leaveOut("a further edit must be small, keep the values, and not add something again", [&](const ModelEdit &edit) {
      return edit.weight() > SmallWeight || edit.changesValues ||
             (parent.has(Adding) && is_contained(Adding, edit.kind));
    });
    leaveOut("the best repair so far is lighter",
             [&](const ModelEdit &edit) { return !canGuessWin(weightAfter(parent, edit.weight())); });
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
      return std::tuple(edit.claim != RepairKind::Synchronization, edit.kind == EditKind::Invent, edit.weight());
    };
    // Within each group, first try the edits for which the model shows signs of a typo, in case the work runs out.
    std::ranges::stable_sort(edits, {}, [&](const ModelEdit &edit) {
      return std::pair(turnOf(edit), edit.evidence.empty() && edit.kind != EditKind::Partner);
    });
    ArrayRef<ModelEdit> rest = edits;
    bool hasTriedAll = true;
    // Start with small batches and grow them, so that the search stops in time if the checks are expensive.
    for (size_t size = FirstBatchSize; !rest.empty() && hasWorkLeft(limit);) {
      unsigned weight = weightAfter(parent, rest.front().weight());
      bool wantsGuesses =
          (!isFirst && parent.isGuess() && canGuessWin(weight)) || !isSatisfied(weight, /*isGuess=*/true);
      bool wantsClaims = wantsGuesses || (judge.canProveClaims() && !isSatisfied(weight, /*isGuess=*/false));
      auto isWanted = [&](const ModelEdit &edit) {
        return ((edit.claim == RepairKind::Guess ? wantsGuesses : wantsClaims) && !isFarFetched(edit)) ||
               canDisplaceLeader(edit);
      };
      auto isInTurn = [&, turn = turnOf(rest.front())](const ModelEdit &edit) { return turnOf(edit) == turn; };
      std::vector<const ModelEdit *> coming;
      for (const ModelEdit &edit : rest.take_front(BatchSize).take_while(isInTurn))
        if (isWanted(edit))
          coming.push_back(&edit);
      judge.prefetchEdits(coming);
      std::vector<const ModelEdit *> batch;
      for (; !rest.empty() && isInTurn(rest.front()) && batch.size() < size; rest = rest.drop_front()) {
        hasTriedAll &= isWanted(rest.front());
        if (!isWanted(rest.front()))
          logUntried(rest.front(), base.text(), "a repair is in hand, and little is to be gained");
        else if (!judge.canHelp(rest.front()))
          logUntried(rest.front(), base.text(), "the counterexample does not come to this place");
        else
          batch.push_back(&rest.front());
      }
      uint64_t before = judge.work;
      std::vector<Look> looks = lookAt(batch, parent, base, mentions);
      if (isRepairLogged() && budget.exceeded() != Budget::Limit::None)
        logRepair([] { return "the budget has ended, so the next edits may fail only for that reason"; });
      for (auto [edit, quickCheck] : zip(batch, looks))
        keep(parent, *edit, quickCheck, mentions.changedBy(base, edit->changes));
      size =
          judge.work - before < options.maxWork / (leader ? 400 : 100) ? std::min(2 * size, BatchSize) : FirstBatchSize;
      std::vector<Revision *> best = ranking.proveBest(1, /*counts=*/true, /*isPatient=*/false);
      if (!leader)
        workUntilLeader = judge.work;
      leader = best.empty() ? nullptr : best.front();
      judge.hasRepair = leader != nullptr;
      lacksSecond = leader && !leader->isGuess() && settings.alternatives > 1 &&
                    ranking.proveBest(2, /*counts=*/true, /*isPatient=*/false).size() < 2;
      if (leader)
        judge.announceBest(*leader);
      budget.progress({.text = std::to_string(result.candidates) + " edits tried, " +
                               (leader ? "a repair found" : "no repair so far")});
    }
    logUntried(rest, base.text(), "the work or the budget has run out");
    return hasTriedAll && rest.empty();
  }

  void keep(const Revision &parent, const ModelEdit &edit, const Look &quickCheck, const StringSet<> &changed) {
    ++result.candidates;
    judge.work += quickCheck.work;
    result.refuted += quickCheck.assessment.outcome < Outcome::Passes;
    auto assessed = [&] {
      Revision revision = revised(parent, edit, changed);
      static_cast<Assessment &>(revision) = quickCheck.assessment;
      revision.penalties.misplacedSteps = parent.penalties.misplacedSteps + edit.misplacedSteps;
      revision.penalties.changesCheckedValues = edit.changesCheckedValues;
      revision.penalties.exceedsTypo =
          revision.weight >= SmallWeight || !revision.has({EditKind::Operator, EditKind::Sibling, EditKind::Exchange});
      revision.penalties.suppliesNoMissingStep = !revision.has(EditKind::Partner);
      return revision;
    };
    logRepair([&] { return "tried: " + describeRevision(assessed()); });
    if (quickCheck.assessment.outcome == Outcome::Fails)
      return;
    Revision revision = assessed();
    if (parent.repair.changes.empty())
      result.suspectLines.insert(revision.repair.changes.front().line);
    if (revision.outcome == Outcome::Passes || edit.claim == RepairKind::Synchronization ||
        edit.weight() <= SmallWeight)
      ranking.revisions.push_back(std::move(revision));
  }

  /// Returns the few synchronization edits that still fail, but after the most steps. A second edit may complete them.
  std::vector<Revision> halfSynchronized() const {
    constexpr size_t MaxParents = 4;
    std::vector<const Revision *> failing;
    for (const Revision &revision : ranking.revisions)
      if (revision.repair.kind == RepairKind::Synchronization && revision.outcome == Outcome::FailsLater)
        failing.push_back(&revision);
    std::ranges::stable_sort(failing, {}, [](const Revision *one) { return std::pair(~one->depth, one->weight); });
    std::vector<Revision> parents;
    append_range(parents, make_pointee_range(ArrayRef(failing).take_front(MaxParents)));
    return parents;
  }

  /// Calls EditJudge::assessLosses() on the `failing` candidates in order, using at most about a sixteenth of the search's work limit. Returns how many were assessed.
  size_t assessSome(ArrayRef<Revision *> failing) {
    constexpr size_t AtOnce = 12;
    uint64_t limit = std::min(options.maxWork, judge.work + options.maxWork / 16);
    size_t weighed = 0;
    while (weighed < failing.size() && hasWorkLeft(limit)) {
      ArrayRef<Revision *> batch = failing.drop_front(weighed).take_front(AtOnce);
      std::vector<Look> looks = computeInSlices<Look>(batch.size(), 1, settings.check.jobs, budget, [&](size_t i) {
        Revision revision = *batch[i];
        uint64_t work = workOf([&] { judge.assessLosses(revision); });
        if (isRepairLogged())
          append_range(revision.notes, revision.repair.costs);
        return Look{revision, work};
      });
      for (auto [i, quickCheck] : enumerate(looks)) {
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

  /// Returns the candidates with `edits` edits that are most worth a further edit. First come those that still fail but lose no behavior, chosen for failing latest, having a computed condition, or changing least. Then come those that pass but add a new fault.
  std::vector<Revision> promising(size_t edits) {
    constexpr size_t OfEach = 3, MaxWeighed = 150;
    std::vector<Revision *> harmful, failing;
    for (Revision &revision : ranking.revisions)
      if (revision.kinds.size() == edits) {
        if (revision.outcome == Outcome::FailsLater && (edits > 1 || revision.weight <= SmallWeight))
          failing.push_back(&revision);
        else if (revision.outcome >= Outcome::Passes && revision.addsFault)
          harmful.push_back(&revision);
      }
    std::ranges::stable_sort(failing, {},
                             [](const Revision *one) { return std::pair(!one->hasFoundCondition, ~one->depth); });
    failing.resize(assessSome(ArrayRef(failing).take_front(MaxWeighed)));
    erase_if(failing, [](const Revision *one) { return one->losesBehavior || one->changesQuestion; });
    std::vector<Revision> parents;
    auto take = [&](std::vector<Revision *> &from, size_t count, auto key) {
      std::ranges::stable_sort(from, {}, key);
      for (size_t i = 0; i < count && !from.empty(); ++i, from.erase(from.begin()))
        parents.emplace_back(*from.front()).repair.kind = RepairKind::Guess;
    };
    // Alternate between the three orderings, since the work may suffice for only the first few revisions.
    for (size_t round = 0; round < OfEach; ++round) {
      take(failing, 1, [](const Revision *one) {
        return std::tuple(one->addsFault, ~one->depth, one->weight, !one->hasFoundCondition,
                          one->penalties.changedRuns);
      });
      take(failing, 1, [](const Revision *one) { return std::tuple(!one->hasFoundCondition, one->rank()); });
      take(failing, 1,
           [](const Revision *one) { return std::tuple(one->addsFault, one->weight, one->penalties.changedRuns); });
    }
    take(harmful, 2 * OfEach, [](const Revision *one) { return std::tuple(one->losesBehavior, one->rank()); });
    return parents;
  }

  LoadedModel &original;
  StringRef file;
  EditJudge &judge;
  const RepairSettings &settings;
  const EditSearchOptions &options;
  const Budget &budget;
  Ranking ranking{judge, settings, options.maxWork / 4, options.listsAllGuesses, budget};
  const Revision *leader = nullptr; ///< The best acceptable repair that is proved so far, or null.
  bool lacksSecond = false; ///< True if the user asked for alternatives, but the only repair so far is the verified `bestRepair`.
  uint64_t workUntilLeader = 0; ///< The judge's work, excluding what was spent on alternatives after a repair was found.
  EditSearchResult result;
};

} // namespace

EditSearchResult searchEdits(LoadedModel &original, StringRef file, EditJudge &judge, const RepairSettings &settings,
                             const EditSearchOptions &options, const Budget &budget) {
  return EditSearch(original, file, judge, settings, options, budget).run();
}

} // namespace tenon
