//===- FaultyModel.cpp - The model that is repaired, and its goals --------===//

#include "FaultyModel.h"

#include "QuestionNames.h"
#include "RepairAnswers.h"
#include "RepairLog.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Repair/Selection/BriefAnswers.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

FaultyModel::FaultyModel(StringRef text, StringRef file, const RepairQuestion &goal, RepairSettings given,
                         const Budget &budget, uint64_t &work, bool editsOtherSide)
    : file(file), goal(goal), question(goal), settings(std::move(given)), budget(budget), work(work),
      original(load(text)) {
  if (editsOtherSide)
    std::swap(question.system, question.property);
  else
    question = withEditedSideAsSystem(goal, original);
}

Error FaultyModel::checkOriginalGoals(const Answer *known) {
  if (!original.isLoaded())
    return original.describeFailure();
  settings.sema.labels = original.theModel().labels;
  singleJobSettings = settings;
  singleJobSettings.check.jobs = 1;
  std::vector<RepairQuestion> all{goal};
  append_range(all, questionsOf(original.lowering(), settings));
  for (const RepairQuestion &one : all) {
    if (any_of(trackedGoals, [&](const TrackedGoal &aim) { return one.hasSameGoal(aim.question); }))
      continue;
    std::optional<Answer> answer = !trackedGoals.empty() ? quickAnswerOf(one, original.lowering(), settings)
                                   : known               ? *known
                                                         : answerOf(one, original.lowering(), settings);
    if (!answer)
      return original.describeFailure();
    if (mustAvoidTarget(goal, one, original.theModel())) {
      if (answer->verdict == Verdict::Violated)
        avoidedTargets.push_back(one);
      continue;
    }
    if (!trackedGoals.empty() && one.property == DefaultProgress && answer->verdict == Verdict::Holds)
      continue; // RegressionChecker covers the default progress check, since it knows which actions may stop.
    if (original.theModel().goals.empty() && one.system != question.system && answer->verdict == Verdict::Violated)
      continue; // Without goals, nothing requires the other systems to pass.
    trackedGoals.push_back({one, answer->verdict, answer->vacuous, {}, {}, !answer->removedProperties.empty()});
    if (trackedGoals.size() > 1)
      continue;
    originalAnswer = *answer;
    if (answer->verdict != Verdict::Violated)
      return Error::success();
  }
  processRules.emplace(question.system, original.lowering());
  sampleInputValues = numericConstantsOf(
      question.system, original.lowering(),
      isRefutableByRun(question) && !regressionChecker.propertyProcessOf(question.property) ? question.property : "");
  recordCounterexample(trackedGoals.front(), originalAnswer, /*takesValues=*/true);
  for (const TrackedGoal &aim : trackedGoals)
    if (aim.originalVerdict == Verdict::Violated)
      regressionChecker.addAllowedLosses(aim.question);
  if (failsByErrorStep(question) || question.kind == Goal::Kind::RaceFree)
    regressionChecker.detectRace(question);
  return Error::success();
}

ClaimProver &FaultyModel::claimProver() {
  return cachedClaimProver ? *cachedClaimProver : cachedClaimProver.emplace(*this);
}

const CodeItems &FaultyModel::statementItems() {
  return codeItems ? *codeItems : codeItems.emplace(original);
}

const GhostCode &FaultyModel::ghosts() {
  return ghostCode ? *ghostCode : ghostCode.emplace(statementItems());
}

bool FaultyModel::isRefutableByRun(const RepairQuestion &asked) const {
  const Model &model = original.theModel();
  return asked.kind == Goal::Kind::DeadlockFree || asked.kind == Goal::Kind::ErrorFree ||
         (asked.kind == Goal::Kind::Satisfies &&
          (asked.property.empty() || model.findDefinition(asked.property) || model.findObserver(asked.property) ||
           regressionChecker.propertyProcessOf(asked.property)));
}

bool FaultyModel::failsByErrorStep(const RepairQuestion &asked) const {
  return isRefutableByRun(asked) && asked.kind != Goal::Kind::DeadlockFree;
}

bool FaultyModel::failsOnlyByVacuity() const {
  return originalAnswer.vacuous && !originalAnswer.counterexample;
}

bool FaultyModel::goalReadsVariables() const {
  const Model &model = original.theModel();
  const AssertionModel *assertion = model.findAssertion(question.property);
  return model.findObserver(question.property) ||
         (assertion && assertion->formula && any_of(fluentsOf(*assertion->formula), [&](uint32_t number) {
            return model.fluents[number].condition != nullptr;
          }));
}

bool FaultyModel::isUnbounded(StringRef system) {
  const SystemModel *data = original.theModel().findSystem(system);
  return data && !whyUnbounded(*data, original.lowering()).empty();
}

bool FaultyModel::mayNeedSolver(StringRef system) const {
  const SystemModel *data = original.theModel().findSystem(system);
  return data && !whyInfinite(*data).empty();
}

BadRun FaultyModel::badRunOf(const Run &run, const RepairQuestion &asked) const {
  BadRun bad{asked.kind == Goal::Kind::DeadlockFree, {}};
  // The run may come from the caller's model, which has its own label table.
  LabelTable &own = *settings.sema.labels;
  const LabelTable *theirs = run.network    ? run.network->table.get()
                             : run.programs ? run.programs->labels.get()
                                            : nullptr;
  for (const Run::Step &step : run.trace) {
    LabelId label = step.labelId;
    if (!theirs) // A run with neither a network nor programs has only the texts of its labels.
      label = own.lookup(step.action, label) ? label : own.intern(step.action);
    else if (theirs != &own && label != LabelTable::Tau)
      label = own.intern(theirs->parts(label));
    if (label != LabelTable::Tau)
      bad.visibleLabels.push_back(label);
  }
  return bad;
}

std::vector<uint64_t> FaultyModel::threadScheduleOf(const Run &run, const std::string &system) {
  if (!original.theModel().findSystem(system))
    return {};
  std::unique_ptr<StateSpace> space = regressionChecker.spaceFor(system, "", original.lowering());
  std::vector<uint64_t> turns;
  for (const Run::Step &step : space ? ArrayRef(run.trace) : ArrayRef<Run::Step>()) {
    uint64_t movers = 0;
    for (auto [number, thread] : enumerate(space->threadNames))
      movers |= uint64_t(is_contained(step.movers, thread)) << number;
    if (movers != 0)
      turns.push_back(movers);
  }
  return turns;
}

std::string FaultyModel::describeSteps(const Run &run) const {
  BadRun actions = badRunOf(run, question);
  return actions.visibleLabels.empty() && !run.trace.empty()
             ? std::to_string(run.trace.size()) + (run.trace.size() == 1 ? " step" : " steps")
             : describeRun(actions, *settings.sema.labels);
}

void FaultyModel::recordCounterexample(TrackedGoal &aim, const Answer &answer, bool takesValues) {
  if (!answer.counterexample || !isRefutableByRun(aim.question))
    return;
  aim.provedCounterexamples.resize(std::min(aim.provedCounterexamples.size(), tuning::MaxOlderCounterexamples));
  aim.provedCounterexamples.insert(aim.provedCounterexamples.begin(), badRunOf(*answer.counterexample, aim.question));
  aim.provedCounterexamples.front().threadSchedule = threadScheduleOf(*answer.counterexample, aim.question.system);
  // A run of a network needs no sample values, since its LTSs already enumerate all values.
  for (const Run::Step &step :
       takesValues && !answer.counterexample->network ? ArrayRef(answer.counterexample->trace) : ArrayRef<Run::Step>())
    for (const DataValue &value : step.programMove.inputs)
      if (sampleInputValues.size() < tuning::MaxRepairSampleValues && !is_contained(sampleInputValues, value.scalar()))
        sampleInputValues.push_back(value.scalar());
}

static Refutation refutationOf(size_t depth, function_ref<std::string()> describe) {
  return {depth, isRepairLogged() ? describe() : ""};
}

std::optional<Refutation> FaultyModel::findCounterexample(TrackedGoal &aim, Lowering &lowering, BadRun *found,
                                                          const BadRun *same) {
  if (!aim.isMaskedByProperties)
    return searchCounterexample(aim, lowering, found, same);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  Lowering unwatched = lowering.withoutProperties(unheard, lowering.theBudget());
  return searchCounterexample(aim, unwatched, found, same);
}

std::optional<Refutation> FaultyModel::searchCounterexample(TrackedGoal &aim, Lowering &lowering, BadRun *found,
                                                            const BadRun *same) {
  if (!isRefutableByRun(aim.question)) {
    // For `satisfies`, skip compiling the components to LTSs, which takes longer than searching the system directly.
    lowering.setMaxStates(aim.question.kind == Goal::Kind::Satisfies ? 1 : DefaultMaxStates);
    std::optional<Answer> answer = worstResultOf(aim.question, lowering, singleJobSettings, false, false);
    lowering.setMaxStates(DefaultMaxStates);
    // Charge more for a system of components, which take longer to lower than processes.
    work += tuning::RepairQuickCheckWork / (lowering.theModel().findSystem(aim.question.system) ? 2 : 10) +
            (answer ? answer->statistics.transitions : 0);
    if (!answer)
      return refutationOf(0, [] { return "it does not compile"; });
    if (answer->verdict != Verdict::Violated)
      return std::nullopt;
    return refutationOf(answer->counterexample ? answer->counterexample->trace.size() : 0,
                        [&] { return describeFailure(aim.question, *answer); });
  }
  std::unique_ptr<StateSpace> space = regressionChecker.spaceFor(aim.question.system, aim.question.property, lowering);
  if (!space && lowering.theDiagnostics().hasErrors())
    return refutationOf(0, [] { return "it does not compile"; });
  if (!space)
    return std::nullopt;
  bool isSame = same && reproducesFailure(*space, *same);
  std::optional<BadRun> run;
  for (const BadRun &known : concat<const BadRun>(aim.recentCounterexamples, aim.provedCounterexamples))
    if (!isSame && !run && reproducesFailure(*space, known, tuning::RepairQuickCheckWork))
      run = known;
  // Remember a new counterexample, since similar edits tend to fail in the same way.
  if (!isSame && !run &&
      (run = findBadRun(*space, aim.question.kind == Goal::Kind::DeadlockFree, tuning::RepairQuickCheckWork)))
    aim.recentCounterexamples.insert(aim.recentCounterexamples.begin(), *run);
  work += space->work;
  if (found && run)
    *found = *run;
  if (!isSame && !run)
    return std::nullopt;
  return refutationOf(isSame ? 0 : run->visibleLabels.size(), [&] {
    return formatv("'{0}' is {1}violated within {2}", aim.question.statement(), isSame ? "still " : "",
                   describeRun(isSame ? *same : *run, *settings.sema.labels))
        .str();
  });
}

bool FaultyModel::isGoalDropped(const RepairQuestion &asked, const Model &version) const {
  return hasGoal(asked, original.theModel()) && !hasGoal(asked, version);
}

bool FaultyModel::checkForbiddenTargets(Revision &revision, Lowering &lowering, const RepairSettings &how) {
  bool isDecided = true;
  for (const RepairQuestion &target : avoidedTargets) {
    if ((!revision.affectedDefinitions.empty() && !revision.affectedDefinitions.contains(target.system)) ||
        isGoalDropped(target, lowering.theModel()))
      continue;
    std::optional<Answer> answer = worstResultOf(target, lowering, how, false, false);
    work += tuning::RepairQuickCheckWork / 10 +
            (answer ? std::min(answer->statistics.transitions, 2 * tuning::RepairComparisonWork) : 0);
    isDecided &= answer && answer->verdict != Verdict::Unknown;
    if (answer && answer->verdict == Verdict::Holds) {
      revision.addsFault = true;
      revision.repair.drawbacks.push_back("now " + target.statement() + ", which a goal forbids");
    }
  }
  return isDecided;
}

} // namespace tenon
