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
    question = withNamedSideFirst(goal, original);
}

Error FaultyModel::prepare(const Answer *known) {
  if (!original.isGood())
    return original.failure();
  settings.sema.labels = original.theModel().labels;
  singleJobSettings = settings;
  singleJobSettings.check.jobs = 1;
  std::vector<RepairQuestion> all{goal};
  append_range(all, questionsOf(original.lowering(), settings));
  for (const RepairQuestion &one : all) {
    if (any_of(aims, [&](const Aim &aim) { return one.hasSameGoal(aim.question); }))
      continue;
    std::optional<Answer> answer = !aims.empty() ? quickAnswerOf(one, original.lowering(), settings)
                                   : known       ? *known
                                                 : answerOf(one, original.lowering(), settings);
    if (!answer)
      return original.failure();
    if (mustAvoidTarget(goal, one, original.theModel())) {
      if (answer->verdict == Verdict::Violated)
        avoidedTargets.push_back(one);
      continue;
    }
    if (!aims.empty() && one.property == DefaultProgress && answer->verdict == Verdict::Holds)
      continue; // RegressionChecker covers the default progress check, since it knows which actions may stop.
    if (original.theModel().goals.empty() && one.system != question.system && answer->verdict == Verdict::Violated)
      continue; // Without goals, nothing requires the other systems to pass.
    aims.push_back({one, answer->verdict, answer->vacuous, {}, {}});
    if (aims.size() > 1)
      continue;
    originalAnswer = *answer;
    if (answer->verdict != Verdict::Violated)
      return Error::success();
  }
  numbers =
      numbersOf(question.system, original.lowering(),
                isRefutableByRun(question) && !regret.propertyProcessOf(question.property) ? question.property : "");
  recordCounterexample(aims.front(), originalAnswer, /*takesValues=*/true);
  for (const Aim &aim : aims)
    if (aim.before == Verdict::Violated)
      regret.addAllowedLosses(aim.question);
  if (failsByErrorStep(question) || question.kind == Goal::Kind::RaceFree)
    regret.detectRace(question);
  return Error::success();
}

ClaimProver &FaultyModel::claims() {
  return prover ? *prover : prover.emplace(*this);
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
           regret.propertyProcessOf(asked.property)));
}

bool FaultyModel::failsByErrorStep(const RepairQuestion &asked) const {
  return isRefutableByRun(asked) && asked.kind != Goal::Kind::DeadlockFree;
}

bool FaultyModel::isOnlyVacuous() const {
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
  for (const Run::Step &step : run.trace) {
    LabelId label = step.name;
    if (!run.network && !run.programs) // A run with neither a network nor programs has only the texts of its labels.
      settings.sema.labels->lookup(step.action, label);
    if (label != LabelTable::Tau)
      bad.steps.push_back(label);
  }
  return bad;
}

std::vector<uint64_t> FaultyModel::threadScheduleOf(const Run &run, const std::string &system) {
  if (!original.theModel().findSystem(system))
    return {};
  std::unique_ptr<StateSpace> space = regret.spaceFor(system, "", original.lowering());
  std::vector<uint64_t> turns;
  for (const Run::Step &step : space ? ArrayRef(run.trace) : ArrayRef<Run::Step>()) {
    uint64_t movers = 0;
    for (auto [number, thread] : enumerate(space->threads))
      movers |= uint64_t(is_contained(step.movers, thread)) << number;
    if (movers != 0)
      turns.push_back(movers);
  }
  return turns;
}

std::string FaultyModel::describeSteps(const Run &run) const {
  // The run may come from the caller's model, which has its own label table.
  const LabelTable &labels = run.network    ? *run.network->table
                             : run.programs ? *run.programs->labels
                                            : *settings.sema.labels;
  BadRun actions = badRunOf(run, question);
  return actions.steps.empty() && !run.trace.empty()
             ? std::to_string(run.trace.size()) + (run.trace.size() == 1 ? " step" : " steps")
             : describeRun(actions, labels);
}

void FaultyModel::recordCounterexample(Aim &aim, const Answer &answer, bool takesValues) {
  constexpr size_t MaxNumbers = 12, MaxKnown = 8;
  if (!answer.counterexample || !isRefutableByRun(aim.question))
    return;
  aim.known.resize(std::min(aim.known.size(), MaxKnown));
  aim.known.insert(aim.known.begin(), badRunOf(*answer.counterexample, aim.question));
  aim.known.front().turns = threadScheduleOf(*answer.counterexample, aim.question.system);
  // A run of a network needs no sample values, since its LTSs already enumerate all values.
  for (const Run::Step &step :
       takesValues && !answer.counterexample->network ? ArrayRef(answer.counterexample->trace) : ArrayRef<Run::Step>())
    for (const DataValue &value : step.inPrograms.inputs)
      if (numbers.size() < MaxNumbers && !is_contained(numbers, value.scalar()))
        numbers.push_back(value.scalar());
}

static Refutation refutationOf(size_t depth, function_ref<std::string()> describe) {
  return {depth, isRepairLogged() ? describe() : ""};
}

std::optional<Refutation> FaultyModel::refute(Aim &aim, Lowering &lowering, BadRun *found, const BadRun *same) {
  if (!isRefutableByRun(aim.question)) {
    // For `satisfies`, skip compiling the components to LTSs, which takes longer than searching the system directly.
    lowering.setMaxStates(aim.question.kind == Goal::Kind::Satisfies ? 1 : DefaultMaxStates);
    std::optional<Answer> answer = worstResultOf(aim.question, lowering, singleJobSettings, false, false);
    lowering.setMaxStates(DefaultMaxStates);
    // Charge more for a system of components, which take longer to lower than processes.
    work += QuickCheckWork / (lowering.theModel().findSystem(aim.question.system) ? 2 : 10) +
            (answer ? answer->statistics.transitions : 0);
    if (!answer)
      return refutationOf(0, [] { return "it does not compile"; });
    if (answer->verdict != Verdict::Violated)
      return std::nullopt;
    return refutationOf(answer->counterexample ? answer->counterexample->trace.size() : 0,
                        [&] { return describeFailure(aim.question, *answer); });
  }
  std::unique_ptr<StateSpace> space = regret.spaceFor(aim.question.system, aim.question.property, lowering);
  if (!space && lowering.theDiagnostics().hasErrors())
    return refutationOf(0, [] { return "it does not compile"; });
  if (!space)
    return std::nullopt;
  bool isSame = same && reproducesFailure(*space, *same);
  std::optional<BadRun> run;
  for (const BadRun &known : concat<const BadRun>(aim.recentRuns, aim.known))
    if (!isSame && !run && reproducesFailure(*space, known, QuickCheckWork))
      run = known;
  // Remember a new counterexample, since similar edits tend to fail in the same way.
  if (!isSame && !run && (run = findBadRun(*space, aim.question.kind == Goal::Kind::DeadlockFree, QuickCheckWork)))
    aim.recentRuns.insert(aim.recentRuns.begin(), *run);
  work += space->work;
  if (found && run)
    *found = *run;
  if (!isSame && !run)
    return std::nullopt;
  return refutationOf(isSame ? 0 : run->steps.size(), [&] {
    return formatv("'{0}' is {1}violated within {2}", aim.question.statement(), isSame ? "still " : "",
                   describeRun(isSame ? *same : *run, *settings.sema.labels))
        .str();
  });
}

bool FaultyModel::isGoalDropped(const RepairQuestion &asked, const Model &version) const {
  return hasGoal(asked, original.theModel()) && !hasGoal(asked, version);
}

bool FaultyModel::checkTargets(Revision &revision, Lowering &lowering, const RepairSettings &how) {
  bool isDecided = true;
  for (const RepairQuestion &target : avoidedTargets) {
    if ((!revision.changed.empty() && !revision.changed.contains(target.system)) ||
        isGoalDropped(target, lowering.theModel()))
      continue;
    std::optional<Answer> answer = worstResultOf(target, lowering, how, false, false);
    work += QuickCheckWork / 10 + (answer ? std::min(answer->statistics.transitions, 2 * ProofWork) : 0);
    isDecided &= answer && answer->verdict != Verdict::Unknown;
    if (answer && answer->verdict == Verdict::Holds) {
      revision.addsFault = true;
      revision.repair.costs.push_back("now " + target.statement() + ", which a goal forbids");
    }
  }
  return isDecided;
}

} // namespace tenon
