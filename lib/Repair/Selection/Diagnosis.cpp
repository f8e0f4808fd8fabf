//===- Diagnosis.cpp - Explaining a violation that has no repair ----------===//

#include "Diagnosis.h"

#include "TurningPoint.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Runs/StateSpace.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Races
//===----------------------------------------------------------------------===//

/// Returns the shared variables that a step reads and, for a call, the callee's variables from which the result is
/// computed.
static std::vector<VariableId> sharedStateReadBy(const ProgramSystem &system, const ConcreteMove &move) {
  std::vector<VariableId> read;
  for (auto mover : move.movers)
    if (const ProgramAction &action = transitionAt(system, mover).action; mover.first < system.components.size())
      copy_if(action.variablesRead(), std::back_inserter(read), [&](VariableId id) {
        return system.variables[id].isShared || (mover != move.movers.front() && !action.sentValues.empty());
      });
  return read;
}

/// Describes the last check-then-act race in a run, if any: one component reads shared state (directly or through an
/// operation), a second changes that state, and the first then writes or fails.
static std::optional<std::string> describeRace(const Run &run) {
  ArrayRef<Run::Step> trace = ArrayRef(run.trace).take_back(tuning::MaxStepsForRaceDiagnosis);
  auto hasPartner = [&](const Run::Step &step) {
    return step.programMove.movers.size() > 1 && step.programMove.movers[1].first < run.programs->components.size();
  };
  auto isCall = [&](const Run::Step &step) {
    return hasPartner(step) || !memoriesOf(*run.programs, step.programMove.movers).empty();
  };
  auto sets = [&](const Run::Step &step, VariableId id) {
    return std::ranges::count(step.values, run.programs->variables[id].name, &Valuation::variable) != 0;
  };
  auto changesPartner = [&](const Run::Step &step) {
    return any_of(seq<VariableId>(run.programs->variables.size()), [&](VariableId id) {
      const ProgramVariable &variable = run.programs->variables[id];
      return (variable.isShared || (hasPartner(step) && variable.component == step.programMove.movers[1].first)) &&
             sets(step, id);
    });
  };
  auto isSameMover = [](const Run::Step &a, const Run::Step &b) { return a.movers.front() == b.movers.front(); };
  for (size_t second = trace.size(); second-- > 0;) {
    if (!isCall(trace[second]) || (second + 1 < trace.size() && !changesPartner(trace[second])))
      continue;
    for (size_t first = second; first-- > 0;) {
      if (!isCall(trace[first]) || !isSameMover(trace[first], trace[second]))
        continue;
      if (changesPartner(trace[first]))
        break;
      std::vector<VariableId> read = sharedStateReadBy(*run.programs, trace[first].programMove);
      for (const Run::Step &other : trace.slice(first, second - first))
        if (isCall(other) && !isSameMover(other, trace[first]) &&
            any_of(read, [&](VariableId id) { return sets(other, id); }))
          return formatv("between `{0}` and `{1}` of {2}, {3} comes with `{4}`", trace[first].textWithReads(),
                         trace[second].textWithReads(), run.displayNameOf(trace[first].movers.front()),
                         run.displayNameOf(other.movers.front()), other.textWithReads());
    }
  }
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Waiting processes
//===----------------------------------------------------------------------===//

/// Names a process or component together with its line, as in `p:USER (line 4)`.
static std::string nameWithPlace(const std::string &name, const SourcePlace &place, Lowering &lowering,
                                 const RepairSettings &settings) {
  const SourceMgr &sources = lowering.theDiagnostics().sourceManager();
  StringRef version = sources.getMemoryBuffer(sources.getMainFileID())->getBuffer();
  std::string where = place.isIncluded ? place.text() : settings.nameOfLine(place.line, version);
  return name + (where.empty() ? "" : " (" + where + ")");
}

static std::string listWithLimit(ArrayRef<std::string> items) {
  constexpr size_t MaxListedItems = 6;
  std::string text = join(items.take_front(MaxListedItems), ", ");
  return items.size() > MaxListedItems ? formatv("{0} and {1} more", text, items.size() - MaxListedItems).str() : text;
}

/// Says where each FSP process is in a deadlock. Of several copies that wait in one line, only the first is named.
static std::vector<std::string> describeWaitingProcesses(Run run, Lowering &lowering, const RepairSettings &settings) {
  using Kind = Run::ComponentStatus::Kind;
  addSourceInfo({&run}, lowering);
  std::vector<std::string> sentences;
  std::set<std::string> places;
  for (const Run::ComponentStatus &status : run.componentStatuses) {
    if (status.process.empty() || !is_contained({Kind::Waits, Kind::Stopped}, status.kind) ||
        !places.insert(definitionName(status.name).str() + status.source.text()).second)
      continue;
    sentences.push_back(
        "in the deadlock, " + nameWithPlace(run.displayNameOf(status.name), status.source, lowering, settings) +
        (status.kind == Kind::Stopped ? " has stopped" : " waits for " + listWithLimit(status.offeredActions)));
  }
  return sentences;
}

/// Says which actions a violated progress test misses, and which go on in their place.
static std::string describeStarvation(const TerminalSetReport &set) {
  return formatv(
      "{0} {1} never happen{2}, while this goes on: {3}",
      set.run.trace.empty() ? "from the start," : "after " + countWithNoun(set.run.trace.size(), "step") + ",",
      listWithLimit(set.missingActions), set.missingActions.size() == 1 ? "s" : "", listWithLimit(set.actions));
}

namespace {

class Diagnoser {
public:
  Diagnoser(const RepairQuestion &question, const Answer &violation, const Run &failing, Lowering &lowering,
            const RepairSettings &settings)
      : question(question), violation(violation), counterexample(failing), lowering(lowering),
        model(lowering.theModel()), settings(settings) {}

  std::vector<std::string> run() {
    std::optional<RunSpace::Path> path = buildGraphAndCriteria() ? graph->pathOf(counterexample) : std::nullopt;
    if (!path)
      return {};
    size_t stemLength = path->size() - (counterexample.isIdleForever() ? 0 : counterexample.cycle.size());
    auto search = [&] { return findTurningPoint(*graph, *path, stemLength, successCriteria, lowering.theBudget()); };
    std::optional<TurningPoint> point = search();
    // If only a deadlock could ever avoid the failure, count deadlocks as success, since many models end in STOP on
    // purpose.
    if (point && point->inevitableAfterSteps == 0U && point->escapesByDeadlock && !isDeadlockOrStarvation()) {
      successCriteria.mayDeadlock = true;
      point = search();
    }
    if (!point)
      return {};
    std::vector<std::string> sentences{describeTurningPoint(*point, *path)};
    if (point->successfulRun)
      append_range(sentences, describeSuccessfulRun(*point->successfulRun, point->inevitableAfterSteps.has_value()));
    return sentences;
  }

private:
  bool isSafetyViolation() const {
    return violation.kind == CheckKind::Safety || violation.kind == CheckKind::Invariant;
  }
  bool isDeadlockOrStarvation() const { return !isSafetyViolation() && violation.kind != CheckKind::Ltl; }

  //===--------------------------------------------------------------------===//
  // The state graph and the success criteria
  //===--------------------------------------------------------------------===//

  bool buildGraphAndCriteria() {
    const SystemModel *data = model.findSystem(question.system);
    if (data && counterexample.programs && (isSafetyViolation() || violation.kind == CheckKind::Deadlock))
      return buildProgramGraph(*data);
    const AssertionModel *assertion =
        violation.kind == CheckKind::Ltl ? model.findAssertion(question.property) : nullptr;
    if (counterexample.network)
      graph = runSpaceOf(counterexample.network, question.property, model);
    else if (!data || !counterexample.programs || !rebuildSystemGraph(*data, assertion))
      return false;
    const Network &network = systemGraph ? systemGraph->network : *counterexample.network;
    successCriteria.allThreadsMustProgress = violation.kind == CheckKind::Stuck;
    if (assertion) {
      FormulaOverValues over(*assertion->formula, network, systemGraph.get(), lowering);
      successCriteria.formula =
          buchiAutomaton(over.model, *over.formula, lowering.theBudget(), {.occurring = &over.visibleLabels});
      return successCriteria.formula.has_value();
    }
    if (violation.kind != CheckKind::Progress && violation.kind != CheckKind::Ltl)
      return true;
    // Collect the actions that must recur. Without fair choice, progress was checked as a formula, and the
    // counterexample lists them.
    for (const std::string &name : violation.terminalSets().empty() ? counterexample.neverOccurringNames
                                                                    : violation.terminalSets().front().missingActions)
      if (LabelId label = 0; model.labels->lookup(name, label))
        successCriteria.recurringActions.insert(label);
    return !successCriteria.recurringActions.empty();
  }

  bool buildProgramGraph(const SystemModel &data) {
    ProgramSystem programs = *counterexample.programs;
    programs.reading = settings.check.semantics.constraintSemantics;
    if (!isSafetyViolation())
      programs.monitor.reset();
    else if (!programs.monitor && !question.property.empty() &&
             !addMonitor(programs, data, question.property, nullptr, lowering))
      return false;
    graph = runSpaceOf(std::move(programs), data, counterexample,
                       numericConstantsOf(question.system, lowering, question.property));
    return true;
  }

  /// Rebuilds the graph on which the checker found the run, with the same state numbers. Returns false if that is
  /// impossible, as after a reduced search.
  bool rebuildSystemGraph(const SystemModel &data, const AssertionModel *assertion) {
    GraphOptions view{GraphOptions::ThreadObservation::ForStuckThreads};
    view.maxStates = settings.check.engines->schedule().smallSystemStates;
    if (assertion) {
      collectLabels(model, *assertion->formula, view.observedLabels);
      for (uint32_t number : fluentsOf(*assertion->formula))
        if (const auto &condition = model.fluents[number].condition)
          view.observedConditions.push_back(bindCondition(*condition, data, lowering.theDiagnostics()));
    }
    systemGraph = violation.method == ReducedMethod ? nullptr : lowering.graph(data, view).value_or(nullptr);
    // Give up if some runs exceed a `bound`, since it is unknown whether they could succeed.
    if (systemGraph && systemGraph->threadRoles.beyondBoundLabel)
      return false;
    graph = systemGraph ? runSpaceOf(*systemGraph) : nullptr;
    return systemGraph != nullptr;
  }

  //===--------------------------------------------------------------------===//
  // Messages
  //===--------------------------------------------------------------------===//

  static std::string textOfStep(const Run::Step &step) {
    return !step.text.empty() || step.hiddenAction.empty() ? step.textWithReads() : step.hiddenAction;
  }

  /// Returns the FSP processes that take part in the last step of a run, each with its state before that step.
  std::vector<Run::ComponentStatus> processesInLastStep(const Run &run) const {
    Run leaves;
    ArrayRef<Run::Step> earlier = ArrayRef(run.trace).drop_back();
    for (auto mover :
         run.programs ? ArrayRef(run.trace.back().programMove.movers) : ArrayRef<std::pair<uint32_t, uint32_t>>())
      if (const Program &program = programAt(*run.programs, mover.first);
          !program.sourceLtsName.empty() && !transitionAt(*run.programs, mover).onlyPassesValue)
        leaves.componentStatuses.push_back({.name = program.name,
                                            .process = program.sourceLtsName,
                                            .stateCount = program.locations.size(),
                                            .stateNumber = transitionAt(*run.programs, mover).from});
    for (uint32_t mover : run.programs ? ArrayRef<uint32_t>() : ArrayRef(run.trace.back().networkStep.movers)) {
      const auto &[name, lts, rest, origin] = run.network->components[mover];
      Run::ComponentStatus leaf{.name = name, .process = lts->name(), .stateCount = lts->stateCount()};
      for (const Run::Step &step : earlier)
        for (auto [other, target] : zip(step.networkStep.movers, step.networkStep.targets))
          leaf.stateNumber = other == mover ? target : leaf.stateNumber;
      if (name != question.property)
        leaves.componentStatuses.push_back(std::move(leaf));
    }
    addSourceInfo({&leaves}, lowering);
    return leaves.componentStatuses;
  }

  /// Describes the last of the first `length` steps of a path, as in "`get() = 0` by w[1] (line 4) and count (line 9),
  /// with w[1].n = 0".
  std::string describeLastStep(const RunSpace::Path &path, size_t length) const {
    Run run = graph->runAlong(ArrayRef(path).take_front(length));
    addSourceInfo({&run}, lowering);
    const Run::Step &step = run.trace.back();
    std::vector<std::string> takers;
    auto add = [&](const std::string &name, const SourcePlace &place) {
      takers.push_back(nameWithPlace(counterexample.displayNameOf(name), place, lowering, settings));
    };
    for (const Run::Statement &statement : step.statements)
      if (!statement.isInternal || step.programMove.movers.size() == 1)
        add(statement.component, statement.source);
    for (const Run::ComponentStatus &leaf : processesInLastStep(run))
      add(leaf.name, leaf.source);
    if (takers.empty() && !step.movers.empty())
      add(step.movers.front(), {});
    std::string values = join(describeValues(step.values, /*withInternal=*/false), ", ");
    return "`" + textOfStep(step) + "`" + (takers.empty() ? "" : " by " + join(takers, " and ")) +
           (values.empty() ? "" : ", with " + values);
  }

  /// Describes the initial values of the live variables that the model leaves uninitialized.
  std::string describeUninitializedValues() const {
    std::vector<Valuation> open;
    const ProgramSystem *programs = counterexample.programs.get();
    for (auto [id, value] : enumerate(programs ? ArrayRef(counterexample.initialValues) : ArrayRef<Valuation>())) {
      const ProgramVariable &variable = programs->variables[id];
      const Program &owner = programs->components[variable.component];
      if (!variable.initial && owner.initial != ErrorLocation &&
          liveVariables(*programs, variable.component)[owner.initial][id])
        open.push_back(value);
    }
    std::string values = join(describeValues(open, /*withInternal=*/false), ", ");
    return values.empty() ? "" : ", with " + values;
  }

  std::string describeTurningPoint(const TurningPoint &point, const RunSpace::Path &path) {
    if (!point.inevitableAfterSteps)
      return "no step makes the failure certain, since the counterexample can always leave its cycle";
    // Give a count of steps rather than a step number, because the printed trace may be reordered. The choice of
    // initial values is not counted.
    Run run = graph->runAlong(ArrayRef(path).take_front(*point.inevitableAfterSteps));
    size_t number = count_if(run.trace, [](const Run::Step &step) { return !step.isInitialChoice; });
    std::string text = "the failure is certain ";
    if (number == 0) {
      text += "from the start" + describeUninitializedValues();
    } else {
      fatalStepDescription = describeLastStep(path, *point.inevitableAfterSteps);
      text += formatv("{0}after {1}, ending with {2}", point.isEarliest ? "" : "at the latest ",
                      countWithNoun(number, "step"), fatalStepDescription);
    }
    std::vector<std::string> escapes;
    for (auto [isPossible, words] :
         {std::pair(point.escapesByDeadlock && !isDeadlockOrStarvation(), "a deadlock"),
          std::pair(point.escapesByError && !isSafetyViolation(), "ERROR"), std::pair(point.escapesByCrash, "a crash"),
          std::pair(point.escapesByStarvation && !successCriteria.allThreadsMustProgress, "starving a thread"),
          std::pair(point.isSampled, "a value that was not tried")})
      if (isPossible)
        escapes.emplace_back(words);
    return escapes.empty() ? text : text + "; only " + join(escapes, " or ") + " might still prevent it";
  }

  /// Lists the visible steps and shared accesses in [begin, end), omitting the middle of a long list.
  std::string listVisibleSteps(const Run &run, size_t begin, size_t end) const {
    constexpr size_t ShownFirstSteps = 10, ShownLastSteps = 4;
    std::vector<std::string> words;
    for (const Run::Step &step : ArrayRef(run.trace).slice(begin, end - begin)) {
      bool hasData = run.programs && !step.programMove.movers.empty();
      const ProgramTransition *taken =
          hasData ? &transitionAt(*run.programs, step.programMove.movers.front()) : nullptr;
      if (taken && taken->isSilentSharedAccess())
        words.push_back(formatv("`{0}` by {1}", textOfStep(step), counterexample.displayNameOf(step.movers.front())));
      else if (taken ? taken->action.label != LabelTable::Tau : textOfStep(step) != "tau" && !step.isInitialChoice)
        words.push_back(textOfStep(step));
    }
    if (size_t count = words.size(); count > ShownFirstSteps + ShownLastSteps + 1) {
      words.erase(words.begin() + ShownFirstSteps + 1, words.end() - ShownLastSteps);
      words[ShownFirstSteps] = formatv("({0} more)", count - ShownFirstSteps - ShownLastSteps);
    }
    return words.empty() ? "silent steps" : join(words, ", ");
  }

  std::vector<std::string> describeSuccessfulRun(const TurningPoint::SuccessfulRun &successfulRun,
                                                 bool isCertainOtherwise) const {
    Run run = graph->runAlong(successfulRun.path);
    addSourceInfo({&run}, lowering);
    size_t next = successfulRun.commonPrefixLength, end = successfulRun.path.size();
    std::vector<std::string> sentences;
    std::string text = "from where that cycle begins, a run that succeeds ";
    if (isCertainOtherwise && next < end) {
      std::string other = run.trace[next].isInitialChoice ? "" : describeLastStep(successfulRun.path, next + 1);
      if (other.empty())
        sentences.push_back("a run that succeeds begins with " +
                            join(describeValues(run.initialValues, /*withInternal=*/false), ", "));
      else
        sentences.push_back("instead, this could happen: " +
                            (other == fatalStepDescription ? "the same with another outcome" : other));
      text = "that run ";
      ++next;
    } else if (isCertainOtherwise) {
      text = "without that step, the run ";
    }
    if (next > successfulRun.cycleStart)
      text += (next < end ? "goes on with " + listVisibleSteps(run, next, end) + ", and " : "") +
              "is then back where it was";
    else
      text +=
          (next < successfulRun.cycleStart
               ? "goes on with " + listVisibleSteps(run, next, successfulRun.cycleStart) + ", and "
               : "") +
          (successfulRun.cycleStart < end ? "repeats for ever " + listVisibleSteps(run, successfulRun.cycleStart, end)
           : successfulRun.endsInDeadlock ? "ends in a deadlock, but without the failure"
                                          : "ends properly");
    sentences.push_back(std::move(text));
    return sentences;
  }

  const RepairQuestion &question;
  const Answer &violation;
  const Run &counterexample;
  Lowering &lowering;
  const Model &model;
  const RepairSettings &settings;
  std::shared_ptr<const SystemGraph> systemGraph;
  std::unique_ptr<RunSpace> graph;
  SuccessCriteria successCriteria;
  std::string fatalStepDescription; ///< The description of the step after which the failure is certain.
};

} // namespace

std::vector<std::string> diagnose(const RepairQuestion &question, const Answer &violation, Lowering &lowering,
                                  const RepairSettings &settings) {
  if (!violation.counterexample || is_contained({CheckKind::Reachability, CheckKind::Race}, violation.kind))
    return {};
  std::vector<std::string> sentences;
  if (std::optional<Run> failing = withChoicesExpanded(*violation.counterexample, lowering.theBudget()))
    sentences = Diagnoser(question, violation, *failing, lowering, settings).run();
  if (const Run &run = *violation.counterexample; run.programs)
    if (std::optional<std::string> race = describeRace(run))
      sentences.push_back(std::move(*race));
  if (violation.kind == CheckKind::Deadlock)
    append_range(sentences, describeWaitingProcesses(*violation.counterexample, lowering, settings));
  if (ArrayRef<TerminalSetReport> sets = violation.terminalSets();
      !sets.empty() && !sets.front().actions.empty() && !sets.front().missingActions.empty())
    sentences.push_back(describeStarvation(sets.front()));
  return sentences;
}

} // namespace tenon
