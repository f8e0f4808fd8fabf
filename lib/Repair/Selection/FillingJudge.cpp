//===- FillingJudge.cpp - Whether a filling meets the goals ---------------===//

#include "FillingJudge.h"

#include "RepairAnswers.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the work that computing `answer` took, converted to the units of StateSpace::work.
static uint64_t workOfAnswer(const Answer &answer) {
  return tuning::FillingQuickCheckWork / 30 + answer.work / tuning::BudgetWorkPerFillingUnit;
}

/// Returns the questions that a filling must pass. As in `tenon check`, they include implied checks for ERROR.
static std::vector<RepairQuestion> questionsForFilling(Lowering &lowering, const RepairSettings &settings) {
  std::vector<RepairQuestion> questions = questionsOf(lowering, settings);
  for (const Goal &goal : lowering.theModel().goals)
    if (impliesErrorCheck({settings.check, goal}, lowering))
      questions.push_back({systemOf(goal).str(), "", "", Goal::Kind::ErrorFree});
  return questions;
}

FillingJudge::FillingJudge(LoadedModel &draft, const RepairSettings &settings, const Budget &budget)
    : model(draft.theModel()), settings(settings), budget(budget) {
  for (const RepairQuestion &question : questionsForFilling(draft.lowering(), settings)) {
    if (any_of(questions, [&](const RepairQuestion &other) { return other.hasSameGoal(question); }))
      continue;
    questions.push_back(question);
    if (!is_contained(systems, question.system)) {
      systems.push_back(question.system);
      sampleValuesBySystem[question.system] = numericConstantsOf(question.system, draft.lowering());
    }
    const SystemModel *data = model.findSystem(question.system);
    hasUnboundedData |= data && !whyInfinite(*data).empty();
    StringRef property = question.property;
    bool isRefutableByRun = question.kind == Goal::Kind::DeadlockFree || question.kind == Goal::Kind::ErrorFree ||
                            (question.kind == Goal::Kind::Satisfies &&
                             (property.empty() || model.findDefinition(property) || model.findObserver(property)));
    trackedGoals.push_back({question, isRefutableByRun && expectedVerdictOf(question) == Verdict::Holds,
                            numericConstantsOf(question.system, draft.lowering(), isRefutableByRun ? property : "")});
  }
}

bool FillingJudge::expectsViolation(const RepairQuestion &question) const {
  return any_of(model.goals, [&](const Goal &goal) {
    return goal.expectation == Goal::Expectation::Violated && question.hasSameGoal(RepairQuestion::of(goal));
  });
}

Verdict FillingJudge::expectedVerdictOf(const RepairQuestion &question) const {
  bool isToHold = any_of(model.goals, [&](const Goal &goal) {
    return is_contained({Goal::Expectation::None, Goal::Expectation::Holds}, goal.expectation) &&
           question.hasSameGoal(RepairQuestion::of(goal));
  });
  return !isToHold && expectsViolation(question) ? Verdict::Violated : Verdict::Holds;
}

bool FillingJudge::hasBadRun(TrackedGoal &aim, Lowering &version) {
  std::unique_ptr<StateSpace> space =
      stateSpaceOf(aim.question.system, version,
                   {aim.question.property, /*showsHiddenActions=*/true, settings.check.semantics.constraintSemantics,
                    aim.sampleInputValues});
  if (!space)
    return false;
  bool isKnown = any_of(aim.counterexamples, [&](const BadRun &run) { return reproducesFailure(*space, run); });
  std::optional<BadRun> run =
      isKnown ? std::nullopt
              : findBadRun(*space, aim.question.kind == Goal::Kind::DeadlockFree, tuning::FillingQuickCheckWork);
  if (run) {
    aim.counterexamples.insert(aim.counterexamples.begin(), *run);
    aim.counterexamples.resize(std::min(aim.counterexamples.size(), tuning::MaxFillingCounterexamples));
  }
  work += space->work;
  return isKnown || run;
}

bool FillingJudge::hasBadRun(Lowering &version) {
  auto failed =
      find_if(trackedGoals, [&](TrackedGoal &aim) { return aim.isRefutableByRun && hasBadRun(aim, version); });
  if (failed == trackedGoals.end())
    return false;
  ++refutationCountByGoal[failed->question.statement()];
  std::rotate(trackedGoals.begin(), failed, failed + 1);
  return true;
}

bool FillingJudge::violatesOtherGoal(Lowering &version) {
  // Skip unbounded systems, since a solver would ignore the version's work limit.
  if (hasUnboundedData)
    return false;
  RepairSettings alone = settings;
  alone.check.jobs = 1;
  for (const TrackedGoal &aim : trackedGoals) {
    if (aim.isRefutableByRun)
      continue;
    std::optional<Answer> answer = worstResultOf(aim.question, version, alone, /*reviews=*/false, /*certifies=*/false);
    if (!answer)
      return true;
    work += workOfAnswer(*answer);
    if (answer->verdict != Verdict::Unknown && answer->verdict != expectedVerdictOf(aim.question)) {
      ++refutationCountByGoal[aim.question.statement()];
      return true;
    }
  }
  return false;
}

SpaceOptions FillingJudge::optionsFor(const std::string &system, bool showsStores) const {
  return {"",
          /*showsHiddenActions=*/true,
          settings.check.semantics.constraintSemantics,
          sampleValuesBySystem.at(system),
          nullptr,
          showsStores};
}

std::vector<std::unique_ptr<StateSpace>> FillingJudge::spacesOf(Lowering &version, bool showsStores) const {
  std::vector<std::unique_ptr<StateSpace>> spaces(systems.size());
  for (auto [system, space] : zip(systems, spaces))
    space = stateSpaceOf(system, version, optionsFor(system, showsStores));
  return spaces;
}

void FillingJudge::addFlaws(StateSpace &space, FillingFlaws &flaws) {
  Behavior behavior = behaviorOf(space, 4 * tuning::FillingQuickCheckWork, budget);
  work += space.work;
  size_t told = flaws.descriptions.size();
  if (behavior.reachesError)
    flaws.descriptions.emplace_back("some runs end in ERROR");
  if (behavior.deadlock)
    flaws.descriptions.push_back("there is a deadlock after " + describeRun(*behavior.deadlock, *space.labels));
  for (const std::string &thread : behavior.stuckThreads)
    flaws.descriptions.push_back(thread + " can get stuck while others go on");
  flaws.faultCount += flaws.descriptions.size() - told;

  // Treat actions that differ only in their trailing values as one.
  std::map<std::string, bool> canHappen;
  std::set<StringRef> words;
  for (LabelId action : make_first_range(space.participantCountOfAction)) {
    LabelPath label = space.labels->path(action);
    StringRef word = lastWordOf(label);
    if (space.operationLabels.contains(action) || space.hiddenLabels.contains(action))
      continue;
    bool isPossible = behavior.possibleActions.contains(action);
    canHappen[dottedText(upToLastWord(label))] |= isPossible;
    if (isPossible)
      words.insert(word);
  }
  flaws.possibleActionCount += words.size();
  if (behavior.isComplete)
    flaws.deadCodeCount += behavior.unreachedLocationCount + count(make_second_range(canHappen), false);
}

Answer FillingJudge::checkAllGoals(LoadedModel &filled, bool certifies) {
  Answer all;
  all.verdict = Verdict::Holds;
  all.certified = true;
  // Recompute the questions, because the default checks depend on the filling.
  for (const RepairQuestion &question : questionsForFilling(filled.lowering(), settings)) {
    std::optional<Answer> answer = worstResultOf(question, filled.lowering(), settings, /*reviews=*/true, certifies);
    work += answer ? workOfAnswer(*answer) : 0;
    if (!answer || answer->vacuous || answer->certified == false ||
        (answer->verdict != Verdict::Unknown && answer->verdict != expectedVerdictOf(question))) {
      ++refutationCountByGoal[question.statement()];
      all.verdict = Verdict::Violated;
      return all;
    }
    if (answer->verdict == Verdict::Unknown)
      all.verdict = Verdict::Unknown;
    if (!answer->certified)
      all.certified.reset();
    all.trustsTranslation |= answer->trustsTranslation;
  }
  if (budget.exceeded() != Budget::Limit::None) {
    all.verdict = Verdict::Unknown;
    all.certified.reset();
  }
  return all;
}

Verdict FillingJudge::prove(StringRef text, StringRef file) {
  // Charge fixed amounts for solver calls, which do not count their work.
  constexpr uint64_t SolverWork = 10 * tuning::FillingQuickCheckWork,
                     UndecidedWork = 500 * tuning::FillingQuickCheckWork;
  Budget allowance;
  allowance.inherit(budget);
  if (hasUnboundedData)
    allowance.limitTo(tuning::FillingProofSeconds);
  else
    allowance.limitWork(WorkPerMillisecond * 1000 * tuning::FillingProofSeconds);
  LoadedModel filled(text, file, settings.sema, allowance);
  Verdict verdict = filled.isLoaded() ? checkAllGoals(filled, /*certifies=*/false).verdict : Verdict::Violated;
  work += 8 * text.size();
  if (hasUnboundedData)
    work += verdict == Verdict::Unknown ? UndecidedWork : SolverWork;
  return verdict;
}

std::string FillingJudge::mostOftenViolatedGoal() const {
  return refutationCountByGoal.empty() ? "" : std::ranges::max_element(refutationCountByGoal, less_second())->first;
}

} // namespace tenon
