//===- RepairTasks.cpp - What a repair is asked about ---------------------===//

#include "tenon/Services/Workspace/RepairTasks.h"

#include "Expectations.h"
#include "SizeRepair.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Repair/Selection/BriefAnswers.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Services/Workspace/GivenNames.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

static void addNameIfAbsent(std::vector<StringRef> &names, StringRef name) {
  if (!is_contained(names, name))
    names.push_back(name);
}

/// Returns the names of the model's compositions, or of its single components or processes if it has no compositions.
static std::vector<StringRef> systemsOf(const Model &model) {
  std::vector<StringRef> names;
  for (const CompositeModel &composite : model.composites)
    if (!composite.modifiers.property)
      addNameIfAbsent(names, composite.name.text);
  bool hasComposites = !names.empty();
  for (const SystemModel &system : model.systems)
    if (!isDefaultBesideComposites(system, model) && (!hasComposites || !model.findComponent(system.name)))
      addNameIfAbsent(names, system.name);
  if (names.empty())
    for (const ProcessModel &process : model.processes)
      if (!process.modifiers.property)
        addNameIfAbsent(names, process.name.text);
  return names;
}

static std::vector<StringRef> propertiesOf(const Model &model) {
  std::vector<StringRef> names;
  for (const ProcessModel &process : model.processes)
    if (process.modifiers.property && !isTarget(process.name.text))
      addNameIfAbsent(names, process.name.text);
  for (const CompositeModel &composite : model.composites)
    if (composite.modifiers.property)
      addNameIfAbsent(names, composite.name.text);
  for (const ObserverModel &observer : model.observers)
    if (!isTarget(observer.name))
      addNameIfAbsent(names, observer.name);
  return names;
}

static RepairQuestion questionAbout(StringRef system, const RepairScope &scope, StringRef property) {
  RepairQuestion question{system.str(), scope.component, property.str()};
  if (std::optional<Goal::Kind> kind = goalKindNamed(property)) {
    question.kind = *kind;
    question.property.clear();
  } else if (isTarget(property)) {
    question.kind = Goal::Kind::Reaches;
  }
  return question;
}

static std::string availableNamesSuffix(ArrayRef<StringRef> names) {
  return names.empty() ? std::string() : "; there is " + join(names, ", ");
}

static Error unknownNameError(StringRef what, StringRef name, ArrayRef<StringRef> known) {
  std::string meant = suggestion(name, known);
  return problem("there is no " + what + " '" + name + "'" + (meant.empty() ? availableNamesSuffix(known) : meant));
}

static Error validateScopeNames(const Model &model, const RepairScope &scope) {
  bool isSystem = scope.system.empty() || scope.system == defaultSystemName(model) || model.findSystem(scope.system) ||
                  model.findDefinition(scope.system);
  if (!isSystem)
    return unknownNameError("system", scope.system, systemsOf(model));
  StringRef property = scope.property;
  bool isKnown = property.empty() || goalKindNamed(property) || model.findObserver(property) ||
                 model.findDefinition(property) || model.findAssertion(property) ||
                 !model.findProgressTests(property).empty();
  if (!isKnown)
    return unknownNameError("property", property, propertiesOf(model));
  bool isProcess = model.findProcess(property) || model.findComposite(property);
  return isProcess && !model.findObserver(property) ? checkIsProperty(model, property) : Error::success();
}

/// Adds to `names` the definitions that a composite's body uses, recursively and in all branches of its conditionals.
static void collectOperands(const Model &model, const CompositeBodyModel *body, std::set<StringRef> &names) {
  if (!body)
    return;
  for (const CompositeBodyModel::Branch &branch : body->branches)
    collectOperands(model, branch.body, names);
  collectOperands(model, body->otherwise, names);
  collectOperands(model, body->body, names);
  for (const CompositeBodyModel *operand : body->operands)
    collectOperands(model, operand, names);
  if (body->kind != CompositeBodyModel::Kind::Instance || !names.insert(body->name.text).second)
    return;
  if (const CompositeModel *composite = model.findComposite(body->name.text))
    collectOperands(model, composite->body, names);
}

static bool systemContainsComponent(const Model &model, StringRef system, StringRef component) {
  std::set<StringRef> names{system};
  if (const CompositeModel *composite = model.findComposite(system))
    collectOperands(model, composite->body, names);
  if (const SystemModel *withData = model.findSystem(system))
    for (const SystemLeaf &leaf : withData->leaves)
      names.insert({leaf.name, leaf.component ? leaf.component->declaredName : StringRef(leaf.definition)});
  return names.count(component) != 0;
}

//===----------------------------------------------------------------------===//
// Goals
//===----------------------------------------------------------------------===//

static bool matchesNameFilter(StringRef wanted, StringRef name) {
  return wanted.empty() || wanted == name;
}

static bool isInterfaceTask(const RepairTask &task) {
  return task.question.kind == Goal::Kind::Interface;
}

/// Returns a task for each `repair` goal of the file that matches the scope.
static std::vector<RepairTask> tasksOfRepairGoals(const Model &model, const RepairScope &scope) {
  std::vector<RepairTask> tasks;
  for (const Goal &goal : model.goals)
    if (goal.kind == Goal::Kind::Repair && matchesNameFilter(scope.component, goal.subject.text) &&
        matchesNameFilter(scope.system, goal.system.text) && matchesNameFilter(scope.property, goal.property.text))
      tasks.push_back(RepairTask::of(goal));
  return tasks;
}

/// Returns a task for each check of the file that matches --system and --property, without duplicates or those in
/// `known`.
static std::vector<RepairTask> tasksOfCheckGoals(Lowering &lowering, const RepairSettings &settings,
                                                 const RepairScope &scope, ArrayRef<RepairTask> known) {
  std::vector<RepairTask> tasks;
  for (RepairQuestion &question : questionsOf(lowering, settings, scope.system)) {
    auto isSame = [&](const RepairTask &other) { return other.question.hasSameGoal(question); };
    question.component = scope.component;
    if (matchesNameFilter(scope.system, question.system) &&
        (matchesNameFilter(scope.property, question.property) ||
         matchesNameFilter(scope.property, question.goalText())) &&
        none_of(known, isSame) && none_of(tasks, isSame))
      tasks.push_back(
          {question,
           !known.empty() && known.front().method == RepairMethod::Mutation ? known.front().method : std::nullopt,
           lowering.theModel().goals.empty()});
  }
  return tasks;
}

/// Builds a task from --system and --property. If one of them is missing, the model must have exactly one candidate for
/// it.
static Expected<std::vector<RepairTask>> inferTaskFromScope(const Model &model, const RepairScope &scope) {
  std::vector<StringRef> systems{scope.system}, properties{scope.property};
  if (scope.system.empty())
    systems = systemsOf(model);
  if (scope.property.empty())
    properties = propertiesOf(model);
  if (systems.size() == 1 && properties.size() == 1)
    return std::vector<RepairTask>{{questionAbout(systems.front(), scope, properties.front()), std::nullopt, false}};
  if (scope.system.empty())
    return problem("the file has no goal about the property '" + scope.property +
                   "': --system NAME says where it is to hold" + availableNamesSuffix(systems));
  return problem("the file has no goal about the system '" + scope.system +
                 "': --property NAME says what it is to satisfy" + availableNamesSuffix(properties));
}

/// Removes from `checks` the goals `reaches … expect violated`, whose targets should stay unreachable, and returns
/// those whose target is reached. Does nothing if the file has no other checks, since the repair should then make the
/// target reachable.
static std::vector<RepairTask> extractForbiddenTargetTasks(std::vector<RepairTask> &checks, Lowering &lowering,
                                                           const RepairSettings &settings) {
  auto isForbidden = [&](const RepairTask &task) { return hasForbiddenTarget(task.question, lowering.theModel()); };
  if (all_of(checks, [&](const RepairTask &task) { return isForbidden(task) || isInterfaceTask(task); }))
    return {};
  std::vector<RepairTask> reached;
  copy_if(checks, std::back_inserter(reached), [&](const RepairTask &task) {
    std::optional<Answer> answer = isForbidden(task) ? answerOf(task.question, lowering, settings) : std::nullopt;
    return answer && answer->verdict == Verdict::Holds;
  });
  erase_if(checks, isForbidden);
  return reached;
}

/// Returns an `errorfree` task for each system that no goal checks for ERROR, unless the system is shown not to reach
/// ERROR.
static std::vector<RepairTask> impliedErrorFreeTasks(Workspace &workspace, const RepairSettings &settings,
                                                     const RepairScope &scope) {
  std::vector<RepairTask> tasks;
  for (const Goal &goal : workspace.model().goals) {
    RepairTask task{{systemOf(goal).str(), scope.component, "", Goal::Kind::ErrorFree}};
    if (!scope.property.empty() || !matchesNameFilter(scope.system, task.question.system) ||
        !impliesErrorCheck(workspace.question(goal), workspace.lowering()))
      continue;
    if (std::optional<Answer> answer = answerOf(task.question, workspace.lowering(), settings);
        answer && !answer->vacuous && answer->verdict != Verdict::Holds)
      tasks.push_back(std::move(task));
  }
  return tasks;
}

Expected<std::vector<RepairTask>> repairTasks(Workspace &workspace, const RepairScope &scope, RepairMethod method) {
  Lowering &lowering = workspace.lowering();
  RepairSettings settings = workspace.repairSettings();
  settings.method = method;
  const Model &model = lowering.theModel();
  if (isAutomaton(workspace.frontend().format()))
    return problem("repair edits source text, and does not take a transition system in the format aut, dot or hoa; "
                   "'tenon lts FILE --emit fsp' writes it as source");
  if (Error wrong = validateScopeNames(model, scope))
    return wrong;
  if (scope.property.empty() && scope.system.empty() && workspace.rejectsGoals())
    return problem("the goals of the file leave something out");
  std::vector<RepairTask> tasks = tasksOfRepairGoals(model, scope);
  bool hasRepairGoals = !tasks.empty(), isNamed = !scope.system.empty() || !scope.property.empty();
  if (!scope.system.empty() && !scope.property.empty()) {
    // Use the fairness that the file's goals give this property. Goals with `expect violated` count only if there are
    // no others.
    auto goals = hasRepairGoals ? ArrayRef<const Goal *>() : model.goalsAbout(scope.system, scope.property);
    auto isToFail = [](const Goal *goal) { return goal->expectation == Goal::Expectation::Violated; };
    for (const Goal *goal : goals)
      if (goal->fairness != Goal::Fairness::Default && (!isToFail(goal) || all_of(goals, isToFail)))
        tasks.emplace_back(RepairTask::of(*goal)).question.component = scope.component;
    return tasks.empty() ? inferTaskFromScope(model, scope) : tasks;
  }
  // If a file has no goals and a single property, repair for that property rather than for the default checks. An
  // invariant is already among those checks.
  if (model.goals.empty() && !scope.system.empty() && propertiesOf(model).size() == 1 &&
      !isInvariant(propertiesOf(model).front(), model))
    return inferTaskFromScope(model, scope);
  std::vector<RepairTask> checks = tasksOfCheckGoals(lowering, settings, scope, tasks);
  if (!hasRepairGoals && isNamed && all_of(checks, isInterfaceTask))
    return inferTaskFromScope(model, scope);
  auto isElsewhere = [&](const RepairTask &task) {
    if (task.question.kind == Goal::Kind::Simulates &&
        systemContainsComponent(model, task.question.property, scope.component))
      return false;
    return task.question.system != defaultSystemName(model) &&
           !systemContainsComponent(model, task.question.system, scope.component);
  };
  // Drop the checks whose system lacks the component. If all do, the name may be an instance name, which is resolved
  // later within the system.
  if (!scope.component.empty() && (hasRepairGoals || !all_of(checks, isElsewhere)))
    erase_if(checks, isElsewhere);
  else if (checks.size() > 1 && model.findDefinition(scope.component))
    return problem("'" + scope.component + "' is in no system of the file's goals: --system NAME --property NAME " +
                   "say which are meant");
  // Reached targets of `reaches … expect violated` need no repair, but the report mentions them. They come first, so
  // that they undo no other repair.
  if (!hasRepairGoals)
    tasks = extractForbiddenTargetTasks(checks, lowering, settings);
  // If the file has `repair` goals, leave its other goals with `expect violated` unrepaired.
  std::vector<RepairTask> postponed;
  auto isOpen = [&](const RepairTask &task) {
    if (isExpectedToFail(model, task.question) || (checks.size() == 1 && !hasRepairGoals))
      return !hasRepairGoals;
    if (std::optional<SizeRepair> sized = SizeRepair::createIfParameterized(workspace, task.question, workspace.text()))
      return sized->needsRepair();
    std::optional<Answer> answer = quickAnswerOf(task.question, lowering, settings);
    // Postpone an undecided contract, since the cause may be another, violated contract. Also postpone a task that only
    // had a quick check.
    if (answer && answer->verdict == Verdict::Unknown &&
        (task.question.kind == Goal::Kind::Contract || getsQuickCheck(task.question, lowering, settings))) {
      postponed.push_back(task);
      return false;
    }
    return answer && answer->verdict != Verdict::Holds;
  };
  copy_if(checks, std::back_inserter(tasks),
          [&](const RepairTask &task) { return !isInterfaceTask(task) && isOpen(task); });
  // Postponed tasks come last, since the earlier repairs may make them easy to decide.
  append_range(tasks, postponed);
  copy_if(impliedErrorFreeTasks(workspace, settings, scope), std::back_inserter(tasks),
          [&](const RepairTask &task) { return scope.component.empty() || !isElsewhere(task); });
  if (!tasks.empty())
    return tasks;
  if (all_of(checks, isInterfaceTask))
    return problem("the file has no goal that says what to repair" +
                   optionAdvice(": --component NAME --system NAME --property NAME do"));
  if (any_of(make_filter_range(checks, isInterfaceTask), isOpen))
    return problem("what is violated in this file is nothing that a component could be repaired for");
  erase_if(checks, isInterfaceTask);
  return checks;
}

Expected<bool> usesMutation(ArrayRef<RepairTask> tasks) {
  auto isMutation = [](const RepairTask &task) { return task.method == RepairMethod::Mutation; };
  if (any_of(tasks, isMutation) && !all_of(tasks, isMutation))
    return problem("some goals ask for mutation and others do not" +
                   optionAdvice(": --component, --system and --property "
                                "choose among them, --method says the same for all"));
  return any_of(tasks, isMutation);
}

} // namespace tenon
