//===- Claims.cpp - Proving that a repair keeps the passing runs ----------===//

#include "Claims.h"

#include "FaultyModel.h"
#include "QuestionChanges.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "SmallInstance.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The total work limit for all comparisons in the search for one goal.
static constexpr uint64_t WorkOfClaims = 8 * WholeSystemWork;

static constexpr const char *TooManyStates = "there are too many states or values to compare the runs";

ClaimProver::ClaimProver(FaultyModel &faulty) : faulty(faulty) {
  events.goalTokens = tokensOfGoals(faulty.original, faulty.question.system);
  events.checkedVariables = faulty.ghosts().variablesReadByGoals();
  if (std::optional<EditContext> words = expectedToStdOptional(
          editContextFor(faulty.original, DefinitionGraph(faulty.original), faulty.question, {}, faulty.settings.sema)))
    events.locks = lockOperationsOf(*words);
  for (const Aim &aim : faulty.aims) {
    const RepairQuestion &asked = aim.question;
    if (asked.system != faulty.question.system || aim.before == Verdict::Holds)
      continue;
    if (faulty.failsByErrorStep(asked) && !asked.property.empty())
      properties.push_back(asked.property);
    end.mayDeadlock &= asked.kind != Goal::Kind::DeadlockFree && asked.kind != Goal::Kind::StuckFree;
    end.allThreadsMustProgress |= asked.kind == Goal::Kind::StuckFree;
    hasRaces |= asked.kind == Goal::Kind::RaceFree;
  }
  if (properties.empty())
    properties.emplace_back();
}

std::optional<EventGraph> ClaimProver::explore(LoadedModel &loaded, StringRef property, uint64_t maxWork) {
  return eventGraphOf(loaded, {faulty.question.system, faulty.regret.optionsFor(property), hasRaces, maxWork}, events,
                      work);
}

bool ClaimProver::isExplored(uint64_t maxWork) {
  if (!events.isFaultyVersion)
    return judge.has_value();
  std::vector<EventGraph> graphs;
  for (const std::string &property : properties)
    if (std::optional<EventGraph> graph = explore(faulty.original, property, maxWork))
      graphs.push_back(std::move(*graph));
    else
      break;
  events.isFaultyVersion = false;
  if (graphs.size() != properties.size())
    return false;
  // If some thread is stuck in all runs, that is a separate fault. Tolerate it, or no run would count as passing.
  if (faulty.question.kind != Goal::Kind::StuckFree && end.allThreadsMustProgress &&
      !passingStatesOf(graphs.front(), end)[0])
    end.allThreadsMustProgress = false;
  judge.emplace(std::move(graphs), end, events.table);
  return true;
}

bool ClaimProver::canProve() {
  return work < WorkOfClaims && isExplored();
}

/// Adds a difference if a goal fails when one of the model's constants is increased by one. An undecided check does not count against the fix.
void ClaimProver::checkLargerSizes(LoadedModel &version, Comparison &comparison) {
  for (const SmallInstance &larger : nextLargerInstances(version, faulty.question.system, faulty.settings)) {
    SubBudget allowance(faulty.budget, ProofSeconds, faulty.mayNeedSolver(faulty.question.system));
    LoadedModel loaded(version.text(), faulty.file, larger.settings.sema, allowance);
    for (const Aim &aim : faulty.aims) {
      if (!loaded.isGood() || aim.question.system != faulty.question.system)
        continue;
      work += QuickCheckWork;
      auto fails = [&](LoadedModel &model, const RepairSettings &settings) {
        std::optional<Answer> answer = worstResultOf(aim.question, model.lowering(), settings, false, false);
        return answer && answer->verdict == Verdict::Violated;
      };
      // Ignore a goal that also fails at the original size, which the user may have left violated on purpose.
      if (fails(loaded, larger.settings) && !fails(version, faulty.settings))
        return comparison.add(Difference::Kind::LargerSize,
                              formatv("with {0}, it is not true that {1}", larger.values, aim.question.statement()));
    }
  }
}

Comparison ClaimProver::compare(StringRef text, uint64_t maxWork) {
  using enum Difference::Kind;
  LoadedModel version = faulty.load(text);
  Comparison comparison;
  if (std::optional<EventGraph> graph =
          version.isGood() && isExplored(maxWork) ? explore(version, "", maxWork) : std::nullopt)
    comparison = judge->compare(*graph, {.maxWork = maxWork}, work);
  else
    comparison.add(Undecided, TooManyStates);
  if (faulty.isOnlyVacuous())
    comparison.add(NoPassingRun, "the goal was vacuous, so no run of the faulty text shows what was meant");
  if (version.isGood())
    faulty.ghosts().compareWith(GhostCode(CodeItems(version)), comparison);
  if (comparison.isVerified())
    checkLargerSizes(version, comparison);
  // If the budget ran out, say so. The comparison would otherwise report too many states.
  if (Budget::Limit limit = faulty.budget.exceeded(); limit != Budget::Limit::None)
    return {{{Undecided, "the runs were not compared: " + faulty.budget.describe(limit)}}};
  return comparison;
}

const Comparison &ClaimProver::comparisonOf(StringRef text) {
  auto [entry, isNew] = comparisons.try_emplace(text);
  if (isNew && !canProve())
    entry->second.add(Difference::Kind::Undecided, TooManyStates);
  else if (isNew)
    entry->second = compare(text, WholeSystemWork);
  return entry->second;
}

/// Returns true if a typo fix preserves the passing runs once the actions that it touches are hidden. The typo distorts those actions in all runs, including the passing ones.
bool ClaimProver::keepsRunsExceptForTypo(const Revision &revision) {
  using enum Difference::Kind;
  LoadedModel version = faulty.load(revision.repair.text);
  std::optional<EventGraph> graph =
      version.isGood() && canProve() ? explore(version, "", WholeSystemWork) : std::nullopt;
  auto isKeptWithout = [&](ArrayRef<std::string> words) {
    auto isIgnored = [&](const RunEvent &event) { return is_contained(words, event.word); };
    return !judge->compare(*graph, {isIgnored, WholeSystemWork}, work).has({LostRun, Undecided});
  };
  // For a swap, it suffices to hide either of the two steps, since only one was misplaced.
  return graph && (revision.has(EditKind::Exchange) ? any_of(revision.slipActions, isKeptWithout)
                                                    : isKeptWithout(revision.slipActions));
}

/// If unverified repairs (guesses) are allowed, an edit that loses no passing run keeps its kind even without a full proof. It then ranks above other guesses, until finalizeClaim() demotes it.
void ClaimProver::proveClaim(Revision &revision) {
  using enum Difference::Kind;
  FoundRepair &repair = revision.repair;
  if (repair.kind == RepairKind::Slip) {
    if (keepsRunsExceptForTypo(revision))
      repair.grounds = {revision.evidence + ", and apart from this the passing runs without preemption are kept"};
  } else if (const Comparison &facts = comparisonOf(repair.text);
             facts.isVerified() ||
             (faulty.settings.allowsGuess && !facts.has({GhostRead, LostRun, LostAction, LostWork, Undecided}) &&
              (repair.kind == RepairKind::Synchronization || !facts.has({LostOutcome, NewRun, NoPassingRun})))) {
    repair.grounds = {ClaimOfVerifiedFix.str()};
  }
  if (repair.grounds.empty())
    repair.kind = RepairKind::Guess;
}

/// Changed stores to ghost variables are tolerated if no run of the faulty model passes, since those stores may be the bug. Reading a ghost variable is tolerated too, since it may be real program state.
void ClaimProver::checkGhostStores(Revision &revision, const LoadedModel &version) {
  Comparison facts;
  faulty.ghosts().compareWith(GhostCode(CodeItems(version)), facts);
  for (const Difference &difference : facts.differences)
    if (difference.kind == Difference::Kind::GhostStore && mayHavePassingRuns()) {
      revision.changesQuestion = true;
      revision.repair.costs.push_back(difference.sentence);
    }
}

/// Lost actions are left to RegressionChecker, which knows whether an action was part of the faulty behavior.
void ClaimProver::assessLosses(Revision &revision) {
  using enum Difference::Kind;
  for (const Difference &difference : comparisonOf(revision.repair.editedText).differences) {
    bool isTooMuch =
        is_contained({LostThread, LostConcurrency, DeadCode, LostSynchronization, NewRace}, difference.kind);
    revision.losesBehavior |= isTooMuch;
    revision.penalties.lostWork += difference.kind == LostWork && revision.repair.kind != RepairKind::Slip;
    if (isTooMuch)
      revision.repair.costs.push_back(difference.sentence);
  }
}

void ClaimProver::finalizeClaim(FoundRepair &repair) {
  if (repair.counts && repair.kind == RepairKind::Slip)
    return;
  std::vector<std::string> facts = comparisonOf(repair.editedText).sentences();
  if (repair.counts && repair.kind != RepairKind::Guess && facts.empty())
    return;
  repair.kind = RepairKind::Guess;
  erase_if(facts, [&](const std::string &fact) { return is_contained(repair.costs, fact); });
  repair.grounds = {facts.empty() ? "nothing shows that it is the change that was meant" : facts.front()};
  if (!repair.changes.empty())
    repair.grounds.push_back(
        formatv("to choose the place yourself, write `??` in {0} or wherever you suspect the fault",
                faulty.settings.nameOfLine(repair.changes.front().line, faulty.original.text())));
}

} // namespace tenon
