//===- ControlLowering.cpp - Lowering a plant and its specification to a game -===//

#include "tenon/Lower/Processes/ControlTask.h"

#include "tenon/Lower/Lower.h"

#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/ScopeExit.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// Adds the members of a controller specification to a task whose plant is already set.
class SpecLowering {
public:
  SpecLowering(Lowering &lowering, ControlTask &task)
      : lowering(lowering), model(lowering.theModel()), diagnostics(lowering.theDiagnostics()), task(task),
        spec(task.spec), problem(task.problem) {}

  Lowered<void> run();

private:
  using Op = TemporalFormula::Op;

  static TemporalFormulaRef makeFormula(Op op, TemporalFormulaRef lhs, TemporalFormulaRef rhs = nullptr) {
    return std::make_shared<TemporalFormula>(TemporalFormula{op, {}, 0, std::move(lhs), std::move(rhs)});
  }
  /// Applies a binary operator. If one operand is null, returns the other.
  static TemporalFormulaRef combineUnlessNull(Op op, const TemporalFormulaRef &lhs, const TemporalFormulaRef &rhs) {
    return !lhs ? rhs : !rhs ? lhs : makeFormula(op, lhs, rhs);
  }
  static bool evaluateStateFormula(const TemporalFormula &formula, function_ref<bool(uint32_t)> fluent);
  static StateCondition makeStateCondition(StringRef name, const TemporalFormulaRef &formula) {
    return {name.str(),
            [formula](function_ref<bool(uint32_t)> fluent) { return evaluateStateFormula(*formula, fluent); }};
  }

  Lowered<void> addSafety(const Name &name);
  void addLivenessAndAssumptions();
  TemporalFormulaRef internFluent(PlantFluent fluent);
  TemporalFormulaRef translateToPlantFluents(const TemporalFormula &formula, SMRange use);
  TemporalFormulaRef formulaOf(const Name &name);
  void warnAboutActionsNotInPlant(ArrayRef<LabelId> labels, SMRange place, const Twine &consequence);

  Lowering &lowering;
  const Model &model;
  DiagnosticEngine &diagnostics;
  ControlTask &task;
  const SpecModel &spec;
  ControlProblem &problem;
  DenseSet<LabelId>
      plantOrReportedActions; ///< The plant's actions, plus the missing actions that already got a warning.
  std::map<std::tuple<std::vector<LabelId>, std::vector<LabelId>, bool, bool>, uint32_t> indexOfFluent;
  bool hasErrors = false;
};

} // namespace

bool SpecLowering::evaluateStateFormula(const TemporalFormula &formula, function_ref<bool(uint32_t)> fluent) {
  switch (formula.op) {
  case Op::Fluent:
    return fluent(formula.fluent);
  case Op::Not:
    return !evaluateStateFormula(*formula.lhs, fluent);
  case Op::And:
    return evaluateStateFormula(*formula.lhs, fluent) && evaluateStateFormula(*formula.rhs, fluent);
  case Op::Or:
    return evaluateStateFormula(*formula.lhs, fluent) || evaluateStateFormula(*formula.rhs, fluent);
  case Op::Implies:
    return !evaluateStateFormula(*formula.lhs, fluent) || evaluateStateFormula(*formula.rhs, fluent);
  case Op::Iff:
    return evaluateStateFormula(*formula.lhs, fluent) == evaluateStateFormula(*formula.rhs, fluent);
  default:
    return formula.op == Op::True;
  }
}

void SpecLowering::warnAboutActionsNotInPlant(ArrayRef<LabelId> labels, SMRange place, const Twine &consequence) {
  std::vector<LabelId> absent;
  for (LabelId label : labels)
    if (plantOrReportedActions.insert(label).second)
      absent.push_back(label);
  if (absent.empty())
    return;
  LabelSpelling spelling;
  for (const Component &component : problem.plant.components)
    spelling.add(component.lts->alphabet());
  auto paths = to_vector(map_range(absent, [&](LabelId label) { return model.labels->path(label); }));
  std::string hint = any_of(paths, [&](LabelPath path) { return spelling.matches(path); })
                         ? "; a label is meant exactly here, so write its indices"
                         : spelling.suggestion(model.labels->path(spelling.bestLabelToReport(absent, *model.labels)));
  diagnostics.warning(Warning::AbsentAction, place,
                      "the plant does not have " + formatLabelSet(paths) + consequence + hint);
}

TemporalFormulaRef SpecLowering::internFluent(PlantFluent fluent) {
  auto [entry, isNew] = indexOfFluent.try_emplace(
      {fluent.initiatingActions, fluent.terminatingActions, fluent.initially, fluent.endsAtAnyOtherAction},
      indexOfFluent.size());
  if (isNew)
    problem.fluents.push_back(std::move(fluent));
  return std::make_shared<TemporalFormula>(TemporalFormula{Op::Fluent, {}, entry->second, nullptr, nullptr});
}

TemporalFormulaRef SpecLowering::translateToPlantFluents(const TemporalFormula &formula, SMRange use) {
  if (formula.op == Op::Action) {
    warnAboutActionsNotInPlant(formula.labels, use, "");
    return internFluent({formula.labels, {}, false, /*endsAtAnyOtherAction=*/true});
  }
  if (formula.op == Op::Fluent) {
    const Fluent &fluent = model.fluents[formula.fluent];
    warnAboutActionsNotInPlant(
        to_vector_of<LabelId>(concat<const LabelId>(fluent.initiatingLabels, fluent.terminatingLabels)), use,
        ", which can happen at any time because of the fluent '" + fluent.name + "'");
    return internFluent({fluent.initiatingLabels, fluent.terminatingLabels, fluent.initially});
  }
  TemporalFormulaRef lhs = formula.lhs ? translateToPlantFluents(*formula.lhs, use) : nullptr;
  return makeFormula(formula.op, lhs, formula.rhs ? translateToPlantFluents(*formula.rhs, use) : nullptr);
}

TemporalFormulaRef SpecLowering::formulaOf(const Name &name) {
  const AssertionModel *assertion = model.findAssertion(name.text);
  if (!assertion)
    return translateToPlantFluents({Op::Fluent, {}, *model.findFluent(name.text), nullptr, nullptr}, name.range);
  hasErrors |= lowering.reportDeferred(assertion->deferredErrors);
  return translateToPlantFluents(*assertion->formula, name.range);
}

Lowered<void> SpecLowering::addSafety(const Name &name) {
  std::optional<DefinitionRef> definition = model.findDefinition(name.text);
  std::optional<std::vector<Component>> parts;
  if (definition && definition->kind == DefinitionKind::Composite &&
      !mustStayOneLeaf(model.composites[definition->index]) && !model.composites[definition->index].hiding) {
    Lowered<Network> network = lowering.network(*definition);
    if (!network)
      return std::unexpected(network.error());
    if (network->labelOfRenamedRule.empty())
      parts = std::move(network->components);
  }
  if (!parts) {
    Lowered<LtsRef> whole =
        definition ? lowering.lts(*definition) : lowering.constraint(*model.findAssertion(name.text), {});
    if (!whole)
      return std::unexpected(whole.error());
    parts.emplace().push_back({"", *whole});
  }
  for (const Component &part : *parts) {
    warnAboutActionsNotInPlant(part.lts->alphabet().labels(), name.range,
                               ", which can happen because of '" + name.text + "' alone");
    problem.safety.push_back({name.text.str(), part.lts});
  }
  return {};
}

void SpecLowering::addLivenessAndAssumptions() {
  TemporalFormulaRef failure, assumed, promised;
  for (const Name &name : spec.failures)
    failure = combineUnlessNull(Op::Or, failure, formulaOf(name));
  if (task.composite.control == ControlKind::Compatibility)
    for (const PlantFluent &fluent : problem.fluents)
      problem.controllable.insert(fluent.initiatingActions.begin(), fluent.initiatingActions.end());
  auto recurring = [&](const Name &name, const TemporalFormulaRef &excuse, TemporalFormulaRef &all) {
    TemporalFormulaRef formula = combineUnlessNull(Op::Or, formulaOf(name), excuse);
    all = combineUnlessNull(Op::And, all, makeFormula(Op::Always, makeFormula(Op::Eventually, formula)));
    return makeStateCondition(name.text, formula);
  };
  for (const Name &name : spec.assumptions)
    problem.assumptions.push_back(recurring(name, nullptr, assumed));
  if (task.composite.control == ControlKind::Compatibility)
    return;
  for (const Name &name : spec.liveness)
    problem.liveness.push_back(recurring(name, failure, promised));
  task.goal = promised ? combineUnlessNull(Op::Implies, assumed, promised) : nullptr;
  for (const Name &name : spec.buchi)
    problem.buchiCondition = recurring(name, nullptr, task.goal);
}

Lowered<void> SpecLowering::run() {
  ControlKind kind = task.composite.control;
  problem.controllable.insert(spec.controllable.labels.begin(), spec.controllable.labels.end());
  if (kind == ControlKind::Determinized)
    return {};
  for (const Component &component : problem.plant.components)
    for (LabelId label : component.lts->alphabet().labels())
      plantOrReportedActions.insert(label);
  for (const Name &name : spec.safety)
    if (Lowered<void> added = addSafety(name); !added)
      return added;

  bool hasMarking = spec.marking.range.isValid(), hasLiveness = !spec.liveness.empty() || !spec.buchi.empty();
  bool isDirector = kind == ControlKind::Director;
  if (isDirector ? !hasMarking : kind == ControlKind::Heuristic && hasMarking && hasLiveness) {
    diagnostics
        .error(task.composite.spec.range, isDirector ? "`monolithicDirector` needs a spec with `marking`"
                                                     : "`heuristic` takes `liveness` or `marking`, but not both")
        .note(spec.name.range, "the spec is defined here");
    return reportedErrors();
  }
  if (hasMarking && hasLiveness && task.composite.isController())
    diagnostics.warning(Warning::IgnoredConstruct, task.composite.spec.range,
                        isDirector ? "`monolithicDirector` ignores `liveness`"
                                   : "`controller` ignores `marking` beside `liveness` or `buchi`");
  if (isDirector || (hasMarking && !hasLiveness && kind != ControlKind::Compatibility))
    problem.marking = makeStateCondition(
        "marking", translateToPlantFluents({Op::Action, spec.marking.labels, 0, nullptr, nullptr}, spec.marking.range));
  else
    addLivenessAndAssumptions();
  warnAboutActionsNotInPlant(spec.controllable.labels, spec.controllable.range, "");
  problem.wantsSingleAction = isDirector || kind == ControlKind::Heuristic;
  problem.mayStopInMarkedState = isDirector;
  if (isDirector)
    problem.disturbances.insert(spec.disturbances.labels.begin(), spec.disturbances.labels.end());
  else if (spec.disturbances.range.isValid() && task.composite.isController())
    diagnostics.warning(Warning::IgnoredConstruct, task.composite.spec.range,
                        "only `monolithicDirector` reads `disturbances`");
  if (hasErrors)
    return reportedErrors();
  return {};
}

const Synthesis &ControlTask::solve(Lowering &lowering) {
  if (solution)
    return *solution;
  solution = synthesize(problem, lowering.theBudget());
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  for (size_t i : solution->neverTrueGoals)
    diagnostics.warning(Warning::ImpossibleGoal, spec.liveness[i].range,
                        "'" + spec.liveness[i].text + "' is never true in the plant");
  for (size_t i : solution->abandonedGoals)
    diagnostics
        .warning(Warning::AbandonedGoal, composite.name.range,
                 "after some runs '" + problem.plant.name + "' cannot reach '" + spec.liveness[i].text +
                     "' any more, and wins only because an assumption fails")
        .note(spec.name.range, "an assumption should depend on the environment alone; `checkCompatibility` tests that");
  return *solution;
}

static Network networkOfOne(Lts lts, const Network &like) {
  return {like.name, like.table, {{like.name, std::make_shared<const Lts>(std::move(lts))}}, {}, {}, like.ltsaEndRule};
}

Lowered<std::shared_ptr<ControlTask>> Lowering::controlTask(const CompositeModel &composite,
                                                            ArrayRef<Value> arguments) {
  std::string name = instanceName(composite.name.text, arguments, *model.labels);
  for (const std::shared_ptr<ControlTask> &task : tasks)
    if (task->problem.plant.name == name)
      return task;
  if (!tasksInProgress.insert(name).second) {
    diagnostics.error(composite.name.range, "'" + name + "' is part of its own plant or spec");
    return reportedErrors();
  }
  llvm::scope_exit leave([&] { tasksInProgress.erase(name); });
  Lowered<DividedNetwork> body = bodyNetwork(&composite, arguments);
  auto spec = find_if(model.specs, [&](const SpecModel &one) { return one.name.text == composite.spec.text; });
  if (spec == model.specs.end() || reportDeferred(spec->deferredErrors))
    return reportedErrors();
  if (!body)
    return std::unexpected(body.error());
  Network &plant = body->network;
  if (plant.hiding || plant.priority || !plant.labelOfRenamedRule.empty() ||
      composite.control == ControlKind::Determinized) {
    Expected<Lts> whole = compose(plant, budget);
    if (!whole)
      return std::unexpected(LoweringFailure::fromError(whole.takeError(), budget));
    plant = networkOfOne(std::move(*whole), plant);
  }
  auto task = std::make_shared<ControlTask>(ControlTask{composite, *spec});
  task->problem.plant = std::move(plant);
  if (Lowered<void> lowered = SpecLowering(*this, *task).run(); !lowered)
    return std::unexpected(lowered.error());
  return tasks.emplace_back(task);
}

Lowered<Network> Lowering::controlledNetwork(const CompositeModel &composite, ArrayRef<Value> arguments) {
  Lowered<std::shared_ptr<ControlTask>> task = controlTask(composite, arguments);
  if (!task)
    return std::unexpected(task.error());
  const Network &plant = (*task)->problem.plant;
  if (composite.control == ControlKind::Determinized) {
    if (std::optional<Lts> lts =
            determinizedForControl(*plant.components.front().lts, (*task)->problem.controllable, budget))
      return networkOfOne(std::move(*lts), plant);
    return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
  }
  if (!composite.isController())
    return gameNetwork((*task)->problem);
  const Synthesis &solution = (*task)->solve(*this);
  if (solution.controller)
    return networkOfOne(*solution.controller, plant);
  std::string missing = "there is no controller '" + plant.name + "'";
  if (!solution.counterStrategy)
    return std::unexpected(LoweringFailure::fromLimit(solution.exceededLimit, budget));
  if (toleratesMissing)
    return std::unexpected(LoweringFailure{Budget::Limit::States, missing});
  diagnostics.error(composite.name.range, missing).note("`tenon synthesize` shows how the environment wins");
  return reportedErrors();
}

void Lowering::warnOfDeferred() {
  auto warn = [&](const auto &definitions) {
    for (const auto &definition : definitions)
      if (!definition.deferredErrors.empty() && deferredReported.insert(&definition.deferredErrors).second)
        for (Diagnostic diagnostic : definition.deferredErrors) {
          diagnostic.demote(Warning::UnusableDefinition);
          diagnostics.add(diagnostic.note("'" + definition.name.text + "' cannot be used"));
        }
  };
  if (model.specs.empty())
    return;
  warn(model.processes);
  warn(model.composites);
  warn(model.assertions);
  warn(model.specs);
}

} // namespace tenon
