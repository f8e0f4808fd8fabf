//===- VerifyQuestions.cpp - The questions of `tenon verify` --------------===//

#include "VerifyQuestions.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::driver {

bool wantsCompositionalProof(const Options &options) {
  return (options.method && options.method->input == Engine::Input::Source) || !options.emitContracts.empty();
}

static Error checkPropertyName(const Model &model, const Options &options) {
  if (!model.findProgressTests(options.property).empty() &&
      (model.findAssertion(options.property) || model.findDefinition(options.property) ||
       model.findObserver(options.property)))
    return problem("'" + options.property + "' is the name of a progress test and of another definition; rename one");
  if (goalKindNamed(options.property) || model.findObserver(options.property))
    return Error::success();
  if (model.findDefinition(options.property) && options.uses(Rule::Simulation))
    return Error::success(); // For simulation, any process can serve as the specification.
  if (const AssertionModel *formula = model.findAssertion(options.property);
      formula && formula->property && !options.usesRule())
    return Error::success();
  if (model.findDefinition(options.property))
    return checkIsProperty(model, options.property);
  bool isAssertion = model.findAssertion(options.property);
  bool isProgress = !model.findProgressTests(options.property).empty();
  if (!isAssertion && !isProgress)
    return findDefinition(model, options.property).takeError();
  if (!options.usesRule())
    return Error::success();
  return problem("--method=" + options.method->name + " is for properties that are processes; '" + options.property +
                 "' is " + (isAssertion ? "an assertion" : "a progress test") + " (without --method it is checked)");
}

Question namedQuestion(const Workspace &workspace, StringRef system, StringRef property) {
  std::optional<Goal::Kind> named = goalKindNamed(property);
  Goal::Kind aim = isTarget(property) ? Goal::Kind::Reaches : named.value_or(Goal::Kind::Satisfies);
  Question question = workspace.question(system, aim, named ? "" : property);
  question.method.isEngineRequired = question.method.engine != nullptr;
  question.method.isExplicitAuto = question.method.engine == nullptr;
  if (expectsVacuous(workspace.model(), system, property))
    question.expectation = Expectation::Vacuous;
  question.replacesGoals = true;
  // Take the semantics, such as fairness, from a goal with this property, preferably one that does not expect a
  // violation.
  ArrayRef<const Goal *> goals = workspace.model().goalsAbout(system, property);
  const auto *toHold =
      find_if(goals, [](const Goal *goal) { return goal->expectation != Goal::Expectation::Violated; });
  if (!goals.empty())
    question.semantics = workspace.question(toHold == goals.end() ? *goals.front() : **toHold).semantics;
  return question;
}

static bool hasCompositionalProof(const Goal &goal, const Model &model, const Options &options) {
  if (goal.kind != Goal::Kind::Satisfies && goal.kind != Goal::Kind::Repair)
    return goal.kind == Goal::Kind::ErrorFree;
  StringRef property = goal.property.text;
  const AssertionModel *formula = model.findAssertion(property);
  return model.findDefinition(property) || model.findObserver(property) ||
         (formula && formula->property && !options.usesRule());
}

/// Adds the questions for a goal. A goal that has no compositional proof is checked as by `tenon check`.
static void addQuestionsForGoal(std::vector<Question> &questions, const Goal &goal, const Workspace &workspace,
                                const Options &options) {
  Question question = workspace.question(goal);
  if (!wantsCompositionalProof(options)) {
    questions.push_back(std::move(question));
    return;
  }
  bool isDivided =
      hasCompositionalProof(goal, workspace.model(), options) && !hasSinglePart(question.system, workspace.model());
  if (!isDivided && goal.method.text.empty())
    question.method = {};
  // Also ask the goal as written if it expects a violation or covers every N, since a compositional proof shows
  // neither.
  bool isProved = isDivided && question.expectation != Expectation::Violated;
  if (!isProved || goal.every)
    questions.push_back(question);
  if (!isProved)
    return;
  question = namedQuestion(workspace, question.system, question.property.empty() ? "errorfree" : question.property);
  auto isSame = [&](const Question &other) {
    return !other.goal && other.system == question.system && other.property == question.property;
  };
  if (none_of(questions, isSame))
    questions.push_back(std::move(question));
}

Expected<std::vector<Question>> questionsToVerify(Workspace &workspace, const Options &options) {
  const Model &model = workspace.model();
  if (Error unknown = options.system.empty() ? Error::success() : checkSystemName(model, options.system))
    return unknown;
  if (Error unknown = options.property.empty() ? Error::success() : checkPropertyName(model, options))
    return unknown;
  if (!options.system.empty() && !options.property.empty())
    return std::vector{namedQuestion(workspace, options.system, options.property)};

  std::vector<Question> questions;
  SetVector<StringRef> systems, withProperty;
  bool canDivide = false;
  for (const Goal &goal : model.goals) {
    StringRef system = systemOf(goal);
    bool isSimulated = goal.kind == Goal::Kind::Simulates && goal.property.text == options.system;
    if (!options.system.empty() && (system.empty() ? goal.subject.text : system) != options.system && !isSimulated)
      continue;
    if (!goalApplies(goal, workspace.lowering()))
      continue;
    canDivide |= hasCompositionalProof(goal, model, options) && !hasSinglePart(system, model);
    if (options.property.empty())
      addQuestionsForGoal(questions, goal, workspace, options);
    if (system.empty())
      continue;
    systems.insert(system);
    if (goal.property.text == options.property || goalKindNamed(options.property) == goal.kind)
      withProperty.insert(system);
  }
  if (!questions.empty() && wantsCompositionalProof(options) && !canDivide)
    return problem("no goal of the file is about ERROR, a property or an invariant of a system with several parts; "
                   "name one with --system and --property");
  if (!options.property.empty())
    for (StringRef system : systems.size() == 1 ? systems : withProperty)
      questions.push_back(namedQuestion(workspace, system, options.property));
  if (!questions.empty())
    return questions;

  if (!options.system.empty())
    return problem("no goal of the file is about '" + options.system + "'; name a property with --property");
  if (!options.property.empty())
    return problem("no goal of the file has '" + options.property + "'; name a system with --system");
  return problem("the file has no goal about a system, so the system and the property are needed: --system NAME "
                 "--property NAME");
}

} // namespace tenon::driver
