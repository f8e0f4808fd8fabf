//===- Claims.cpp - Proving that a repair keeps the passing runs ----------===//

#include "Claims.h"

#include "FaultyModel.h"
#include "QuestionChanges.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "SmallInstance.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The total work limit for all comparisons in the search for one goal.
static constexpr uint64_t MaxTotalComparisonWork = 8 * FullExplorationWork;

/// Returns why the runs of the faulty model and of a version could not be compared.
static const char *reasonForNoComparison(const FaultyModel &faulty) {
  return faulty.trackedGoals.front().isMaskedByProperties
             ? "a property hides the deadlock, so the passing runs cannot be told from the others"
             : "there are too many states or values to compare the runs";
}

ClaimProver::ClaimProver(FaultyModel &faulty) : faulty(faulty) {
  events.goalTokens = tokensOfGoals(faulty.original, faulty.question.system);
  events.checkedVariables = faulty.ghosts().variablesReadByGoals();
  if (std::optional<EditContext> words = expectedToStdOptional(
          editContextFor(faulty.original, DefinitionGraph(faulty.original), faulty.question, {}, faulty.settings.sema)))
    events.locks = lockOperationsOf(*words);
  for (const TrackedGoal &aim : faulty.trackedGoals) {
    const RepairQuestion &asked = aim.question;
    if (asked.system != faulty.question.system || aim.originalVerdict == Verdict::Holds)
      continue;
    if (faulty.failsByErrorStep(asked) && !asked.property.empty())
      properties.push_back(asked.property);
    passingCriteria.mayDeadlock &= asked.kind != Goal::Kind::DeadlockFree && asked.kind != Goal::Kind::StuckFree;
    passingCriteria.allThreadsMustProgress |= asked.kind == Goal::Kind::StuckFree;
    hasRaces |= asked.kind == Goal::Kind::RaceFree;
  }
  if (properties.empty())
    properties.emplace_back();
}

std::optional<EventGraph> ClaimProver::buildEventGraph(LoadedModel &loaded, StringRef property, uint64_t maxWork) {
  return eventGraphOf(
      loaded, {faulty.question.system, faulty.regressionChecker.optionsFor(property), hasRaces, maxWork}, events, work);
}

bool ClaimProver::exploreFaultyModelOnce(uint64_t maxWork) {
  if (!events.isFaultyVersion || faulty.trackedGoals.front().isMaskedByProperties)
    return judge.has_value();
  std::vector<EventGraph> graphs;
  for (const std::string &property : properties)
    if (std::optional<EventGraph> graph = buildEventGraph(faulty.original, property, maxWork))
      graphs.push_back(std::move(*graph));
    else
      break;
  events.isFaultyVersion = false;
  if (graphs.size() != properties.size())
    return false;
  // If some thread is stuck in all runs, that is a separate fault. Tolerate it, or no run would count as passing.
  if (faulty.question.kind != Goal::Kind::StuckFree && passingCriteria.allThreadsMustProgress &&
      !passingStatesOf(graphs.front(), passingCriteria)[0])
    passingCriteria.allThreadsMustProgress = false;
  judge.emplace(std::move(graphs), passingCriteria, events.eventTable);
  return true;
}

bool ClaimProver::canProve() {
  return work < MaxTotalComparisonWork && exploreFaultyModelOnce();
}

/// Adds a difference if a goal fails when one of the model's constants is increased by one. An undecided check does not
/// count against the fix.
void ClaimProver::checkLargerSizes(LoadedModel &version, Comparison &comparison) {
  for (const SmallInstance &larger : nextLargerInstances(version, faulty.question.system, faulty.settings)) {
    SubBudget allowance(faulty.budget, tuning::RepairProofSeconds, faulty.mayNeedSolver(faulty.question.system));
    LoadedModel loaded(version.text(), faulty.file, larger.settings.sema, allowance);
    for (const TrackedGoal &aim : faulty.trackedGoals) {
      if (!loaded.isLoaded() || aim.question.system != faulty.question.system)
        continue;
      work += tuning::RepairQuickCheckWork;
      auto fails = [&](LoadedModel &model, const RepairSettings &settings) {
        std::optional<Answer> answer = worstResultOf(aim.question, model.lowering(), settings, false, false);
        return answer && answer->verdict == Verdict::Violated;
      };
      // Ignore a goal that also fails at the original size, which the user may have left violated on purpose.
      if (fails(loaded, larger.settings) && !fails(version, faulty.settings))
        return comparison.addDifference(
            Difference::Kind::FailsAtLargerSize,
            formatv("with {0}, it is not true that {1}", larger.overridesText, aim.question.statement()));
    }
  }
}

Comparison ClaimProver::compare(StringRef text, uint64_t maxWork) {
  using enum Difference::Kind;
  LoadedModel version = faulty.load(text);
  Comparison comparison;
  if (std::optional<EventGraph> graph =
          version.isLoaded() && exploreFaultyModelOnce(maxWork) ? buildEventGraph(version, "", maxWork) : std::nullopt)
    comparison = judge->compare(*graph, {.maxWork = maxWork}, work);
  else
    comparison.addDifference(Undecided, reasonForNoComparison(faulty));
  if (faulty.failsOnlyByVacuity())
    comparison.addDifference(NoPassingRun, "the goal was vacuous, so no run of the faulty text shows what was meant");
  if (version.isLoaded())
    faulty.ghosts().compareWith(GhostCode(CodeItems(version)), comparison);
  if (comparison.isVerified())
    checkLargerSizes(version, comparison);
  // If the budget ran out, say so. The comparison would otherwise report too many states.
  if (Budget::Limit limit = faulty.budget.exceeded(); limit != Budget::Limit::None)
    return {{{Undecided, "the runs were not compared: " + faulty.budget.describe(limit)}}};
  return comparison;
}

const Comparison &ClaimProver::cachedComparisonOf(StringRef text) {
  auto [entry, isNew] = comparisonCache.try_emplace(text);
  if (isNew && !canProve())
    entry->second.addDifference(Difference::Kind::Undecided, reasonForNoComparison(faulty));
  else if (isNew)
    entry->second = compare(text, FullExplorationWork);
  return entry->second;
}

/// Returns true if a typo fix preserves the passing runs once the actions that it touches are hidden. The typo distorts
/// those actions in all runs, including the passing ones.
bool ClaimProver::keepsRunsExceptForTypo(const Revision &revision) {
  using enum Difference::Kind;
  LoadedModel version = faulty.load(revision.repair.text);
  std::optional<EventGraph> graph =
      version.isLoaded() && canProve() ? buildEventGraph(version, "", FullExplorationWork) : std::nullopt;
  auto isKeptWithout = [&](ArrayRef<std::string> words) {
    auto isIgnored = [&](const RunEvent &event) { return is_contained(words, event.actionBaseName); };
    return !judge->compare(*graph, {isIgnored, FullExplorationWork}, work).hasDifferenceOfKind({LostRun, Undecided});
  };
  // For a swap, it suffices to hide either of the two steps, since only one was misplaced.
  return graph && (revision.hasEditOfKind(EditKind::SwapSteps) ? any_of(revision.slipActions, isKeptWithout)
                                                               : isKeptWithout(revision.slipActions));
}

/// If unverified repairs (guesses) are allowed, an edit that loses no passing run keeps its kind even without a full
/// proof. It then ranks above other guesses, until finalizeClaim() demotes it. A failure at a larger size is not held
/// against a condition, since `n < N` would then lose to `n < 2` whenever a goal is written for one size.
void ClaimProver::proveClaim(Revision &revision) {
  using enum Difference::Kind;
  FoundRepair &repair = revision.repair;
  if (repair.kind == RepairKind::Slip) {
    if (keepsRunsExceptForTypo(revision))
      repair.justification = {revision.slipEvidence +
                              ", and apart from this the passing runs without preemption are kept"};
  } else if (const Comparison &facts = cachedComparisonOf(repair.text);
             facts.isVerified() || (faulty.settings.allowsGuess &&
                                    !facts.hasDifferenceOfKind({GhostRead, LostRun, LostAction, LostWork, Undecided}) &&
                                    !(repair.kind == RepairKind::Synchronization
                                          ? facts.hasDifferenceOfKind({FailsAtLargerSize})
                                          : facts.hasDifferenceOfKind({LostOutcome, NewRun, NoPassingRun})))) {
    repair.justification = {ClaimOfVerifiedFix.str()};
  }
  if (repair.justification.empty())
    repair.kind = RepairKind::Guess;
}

/// Changed stores to ghost variables are tolerated if no run of the faulty model passes, since those stores may be the
/// bug. So is undoing a store on a path that gives up, which keeps the record true.
void ClaimProver::checkGhostStores(Revision &revision, const LoadedModel &version) {
  if (revision.isCommonFix() && revision.hasEditOfKind(EditKind::UndoUpdate))
    return;
  Comparison facts;
  faulty.ghosts().compareWith(GhostCode(CodeItems(version)), facts);
  for (const Difference &difference : facts.differences)
    if (difference.kind == Difference::Kind::GhostStoresChanged && mayHavePassingRuns()) {
      revision.changesSpecification = true;
      revision.repair.drawbacks.push_back(difference.description);
    }
}

/// Lost actions are left to RegressionChecker, which knows whether an action was part of the faulty behavior.
void ClaimProver::assessLosses(Revision &revision) {
  using enum Difference::Kind;
  for (const Difference &difference : cachedComparisonOf(revision.repair.textWithOldExpectations).differences) {
    bool isTooMuch =
        is_contained({LostThread, LostConcurrency, DeadCode, LostSynchronization, NewRace}, difference.kind);
    revision.losesBehavior |= isTooMuch;
    revision.penalties.lostBehaviorCount += difference.kind == LostWork && revision.repair.kind != RepairKind::Slip;
    if (isTooMuch)
      revision.repair.drawbacks.push_back(difference.description);
  }
}

void ClaimProver::finalizeClaim(FoundRepair &repair) {
  if (repair.isAcceptable && repair.kind == RepairKind::Slip)
    return;
  // A new partner changes who takes part in an action, so the comparison would report that action as lost.
  if (is_contained(map_range(repair.changes, std::mem_fn(&FoundRepair::Change::kind)), EditKind::ConnectPart)) {
    repair.kind = RepairKind::Guess;
    repair.justification = {"the faulty text lacked this connection, so none of its runs shows what was meant"};
    return;
  }
  std::vector<std::string> facts = cachedComparisonOf(repair.textWithOldExpectations).descriptions();
  if (repair.isAcceptable && repair.kind != RepairKind::Guess && facts.empty())
    return;
  repair.kind = RepairKind::Guess;
  erase_if(facts, [&](const std::string &fact) { return is_contained(repair.drawbacks, fact); });
  repair.justification = {facts.empty() ? "nothing shows that it is the change that was meant" : facts.front()};
  if (!repair.changes.empty())
    repair.justification.push_back(
        formatv("to choose the place yourself, write `??` in {0} or wherever you suspect the fault",
                faulty.settings.nameOfLine(repair.changes.front().line, faulty.original.text())));
}

} // namespace tenon
