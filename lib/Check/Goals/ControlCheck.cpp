//===- ControlCheck.cpp - Verdicts on controllers -------------------------===//

#include "tenon/Check/Goals/ControlCheck.h"

#include "tenon/Support/Stopwatch.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/Formats/Formats.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns a function that maps a state of the plant to the names of the local processes that its components are in,
/// such as `LEVEL_3`. That function returns an empty list if some component's state has no name.
static auto makePlantStateNamer(const Network &plant, Lowering &lowering) {
  std::vector<std::vector<std::string>> names;
  for (const Component &component : plant.components)
    names.push_back(component.lts->stateCount() <= tuning::MaxNamedPlantStates ? namesOfStates(*component.lts, lowering)
                                                                               : std::vector<std::string>());
  return [&plant, names](ArrayRef<StateId> states) {
    std::vector<std::string> locals;
    for (auto [state, component, own] : zip(states, plant.components, names)) {
      if (component.lts->stateCount() == 1)
        continue;
      if (own.empty() || isDigit(own[state].front()) || own[state] == "STOP" || own[state] == "END")
        return std::vector<std::string>();
      std::erase(locals.emplace_back(own[state]), ']');
      std::ranges::replace(locals.back(), '[', '_');
    }
    return locals;
  };
}

static void reportController(const ControlTask &task, Lowering &lowering, uint64_t maxWrittenStates,
                             ControlReport &report, Answer &result) {
  constexpr size_t MaxNameLength = 32;
  const Synthesis &solution = *task.solution;
  const Lts &lts = *solution.controller;
  report.automaton = {task.composite.name.text.str(), lts.stateCount(), lts.transitionCount(), {}, {}};
  for (LabelId label : lts.alphabet().labels())
    report.automaton->alphabet.push_back(lts.alphabet().table()->text(label).str());
  report.isMostPermissive = solution.isMostPermissive;
  for (size_t goal : solution.abandonedGoals)
    report.abandonedGoals.push_back(task.problem.liveness[goal].name);
  result.reason = (report.isMostPermissive ? "the most permissive controller has " : "a controller has ") +
                  std::to_string(lts.stateCount()) + (lts.stateCount() == 1 ? " state" : " states");
  if (!report.isMostPermissive && !task.goal && !task.problem.wantsSingleAction)
    result.notes.emplace_back("it forbids more than it has to, because the plant is too large to explore in full");
  if (lts.stateCount() > maxWrittenStates)
    return;
  std::vector<std::string> names;
  auto localsIn = makePlantStateNamer(task.problem.plant, lowering);
  for (const std::vector<StateId> &states : solution.plantStates)
    if (names.emplace_back(join(localsIn(states), "_")).size() > MaxNameLength)
      names.back().clear();
  raw_string_ostream os(report.automaton->source);
  os.SetBuffered();
  if (Error error = writeFsp(lts, report.automaton->name, os, {false, !names.empty(), names}))
    result.notes.push_back(toString(std::move(error)));
  os.flush();
}

namespace {

/// Unfolds the beginning of the environment's winning strategy into a tree. A position that is reached repeatedly is
/// shown once, and then referred to by a number.
class CounterStrategyUnfolder {
public:
  CounterStrategyUnfolder(const CounterStrategy &play, const ControlProblem &problem)
      : positions(ArrayRef(play.positions).take_front(MaxShownPositions)), problem(problem) {
    inDegreeOfPosition[0] = 1;
    for (const CounterStrategy::Position &position : positions)
      for (const CounterStrategy::Move &move : position.moves)
        ++inDegreeOfPosition[move.target];
  }

  std::vector<ActionTree> unfoldFrom(uint32_t at, bool wasBlocked = false) {
    if (at >= positions.size())
      return {{"…", {}}};
    const CounterStrategy::Position &position = positions[at];
    if (position.moves.empty())
      return {{position.turn == CounterStrategy::Turn::Error ? "ERROR" : "deadlock", {}}};
    if (referenceTextOfPosition.contains(at))
      return {{"as at " + referenceTextOfPosition[at], {}}};
    if (inDegreeOfPosition[at] > 1)
      referenceTextOfPosition.try_emplace(at, "(" + std::to_string(referenceTextOfPosition.size() + 1) + ")");
    bool isBlocked = position.turn == CounterStrategy::Turn::Blocked;
    std::vector<ActionTree> branches;
    for (const CounterStrategy::Move &move : position.moves) {
      if (!branches.empty() && ++lineCount > MaxLines) {
        branches.push_back({"…", {}});
        break;
      }
      branches.push_back(
          {(problem.plant.table->text(move.label) + (problem.controllable.contains(move.label) ? "" : "!")).str(),
           unfoldFrom(move.target, isBlocked)});
    }
    if (referenceTextOfPosition.contains(at))
      branches = {{referenceTextOfPosition[at], std::move(branches)}};
    if (isBlocked && !wasBlocked)
      branches = {{"[no safe way to a marked state]", std::move(branches)}};
    return branches;
  }

private:
  static constexpr size_t MaxShownPositions = 40, MaxLines = 20;
  ArrayRef<CounterStrategy::Position> positions;
  const ControlProblem &problem;
  DenseMap<uint32_t, unsigned> inDegreeOfPosition;
  DenseMap<uint32_t, std::string> referenceTextOfPosition;
  size_t lineCount = 1;
};

} // namespace

static void reportCounterStrategy(const ControlTask &task, Lowering &lowering, ControlReport &report, Answer &result) {
  constexpr size_t MaxPositions = 10'000;
  static constexpr const char *TurnNames[] = {"environment", "controller", "blocked", "error"};
  const ControlProblem &problem = task.problem;
  const CounterStrategy &play = *task.solution->counterStrategy;
  result.reason = "there is no controller";
  result.counterexampleTree = CounterStrategyUnfolder(play, problem).unfoldFrom(0);
  auto localsIn = makePlantStateNamer(problem.plant, lowering);
  report.positionCount = play.positions.size();
  for (const CounterStrategy::Position &position : ArrayRef(play.positions).take_front(MaxPositions)) {
    ControlReport::Position &shown = report.counterStrategy.emplace_back();
    shown.turn = position.moves.empty() && position.turn != CounterStrategy::Turn::Error
                     ? "deadlock"
                     : TurnNames[static_cast<size_t>(position.turn)];
    shown.state = join(localsIn(position.plantState), ", ");
    for (const CounterStrategy::Move &move : position.moves)
      shown.moves.emplace_back(problem.plant.table->text(move.label), move.target);
  }
  auto remark = [](const Remedy &remedy) { return remedy.isSmallest ? "" : " (fewer others may do)"; };
  Remedy goals = goalsToDrop(problem, result.statistics.states, lowering.theBudget());
  if (!goals.names.empty())
    result.notes.push_back("there is one without " + join(goals.names, ", ") + remark(goals));
  Remedy actions = actionsToControl(problem, result.statistics.states, lowering.theBudget());
  if (!actions.names.empty())
    result.notes.push_back("there is one if it may also forbid " + formatLabelSet(actions.names) + remark(actions));
  report.goalsToDrop = std::move(goals.names);
  report.actionsToControl = std::move(actions.names);
}

static Answer undecidedControlAnswer(const CompositeModel &composite) {
  Answer result;
  result.kind = composite.isController() ? CheckKind::Controller : CheckKind::Compatibility;
  result.system = composite.name.text;
  result.property = composite.spec.text;
  return result;
}

/// Certifies the result of controller synthesis. Returns why it cannot be trusted, or an empty string if it is
/// certified.
static std::string whySolutionUncertified(const ControlTask &task, unsigned jobs, const Budget &budget) {
  const Synthesis &solution = *task.solution;
  if (solution.controller) {
    std::string flaw = findControllerFlaw(task, *solution.controller, jobs, budget);
    return flaw.empty() ? "" : "the controller that was found is not certified: " + flaw;
  }
  if (!solution.counterStrategy)
    return budget.describe(solution.exceededLimit);
  std::optional<bool> isRight = certifyCounterStrategy(task.problem, *solution.counterStrategy, budget);
  return isRight == true ? ""
                         : "the losing play that was found is not certified: " +
                               (isRight ? "the independent check disagrees" : budget.describe(budget.causeOfFailure()));
}

Answer checkControl(ControlTask &task, Lowering &lowering, unsigned jobs, uint64_t maxWrittenStates) {
  Stopwatch watch;
  const Budget &budget = lowering.theBudget();
  Answer result = undecidedControlAnswer(task.composite);
  result.system = task.problem.plant.name;
  if (!task.composite.isController()) {
    std::optional<bool> isCompatible = hasCompatibleAssumptions(task.problem, budget);
    result.verdict = !isCompatible ? Verdict::Unknown : *isCompatible ? Verdict::Holds : Verdict::Violated;
    if (isCompatible != true)
      result.reason =
          isCompatible ? "a controller can make an assumption fail for ever" : budget.describe(budget.causeOfFailure());
  } else if (const Synthesis &solution = task.solve(lowering);
             (result.reason = whySolutionUncertified(task, jobs, budget)).empty()) {
    result.verdict = solution.controller ? Verdict::Holds : Verdict::Violated;
    result.statistics = solution.statistics;
    result.certified = result.hasStatistics = true;
    auto &report = result.evidence.emplace<ControlReport>();
    if (solution.controller)
      reportController(task, lowering, maxWrittenStates, report, result);
    else
      reportCounterStrategy(task, lowering, report, result);
  }
  result.seconds = watch.seconds();
  return result;
}

std::optional<Answer> checkControl(const CompositeModel &composite, Lowering &lowering, unsigned jobs,
                                   uint64_t maxWrittenStates) {
  Lowered<std::shared_ptr<ControlTask>> task = lowering.controlTask(composite);
  if (task)
    return checkControl(**task, lowering, jobs, maxWrittenStates);
  if (!task.error().isLimit())
    return std::nullopt;
  Answer result = undecidedControlAnswer(composite);
  result.reason = task.error().reason;
  return result;
}

std::vector<Answer> Checker::checkControllers(bool wantsAll, StringRef wanted) {
  constexpr uint64_t MaxWrittenStates = 2000;
  std::vector<Answer> found;
  for (const CompositeModel &composite : lowering.theModel().composites)
    if (composite.hasVerdict() && (wantsAll || composite.name.text == wanted))
      if (std::optional<Answer> result = checkControl(composite, lowering, options.jobs, MaxWrittenStates))
        found.push_back(std::move(*result));
  for (const std::shared_ptr<ControlTask> &task : lowering.controlTasks())
    if (task->solution && none_of(found, [&](const Answer &r) { return r.system == task->problem.plant.name; }))
      found.push_back(checkControl(*task, lowering, options.jobs, MaxWrittenStates));
  return found;
}

} // namespace tenon
