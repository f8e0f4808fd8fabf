//===- TrivialGoals.cpp - Trivial goals -----------------------------------===//

#include "TrivialGoals.h"

#include "FixedConditions.h"
#include "Tautologies.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/Requirements.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

namespace {

/// Caches the last system's variables, since consecutive goals are often about the same system.
struct SystemVariablesCache {
  const SystemModel *sourceModel = nullptr;
  std::optional<ProgramSystem> system;
};

/// The names of the formulas that other formulas use.
struct ReferencedFormulaNames : std::optional<DenseSet<StringRef>> {};

class TrivialGoalChecker {
public:
  TrivialGoalChecker(const Question &question, Lowering &lowering) : question(question), lowering(lowering) {}

  /// Remarks on a property if it is trivial. Returns true if it is a formula that seems to lack a `[]`, unless a
  /// `// tenon: allow` comment suppresses the warning.
  bool review(StringRef property, bool mayHold) {
    if (const AssertionModel *assertion = model.findAssertion(property))
      return assertion->formula && assertion->deferredErrors.empty() &&
             (question.goalKind || !isSubformula(property)) && reviewAssertion(*assertion, mayHold) &&
             !lowering.theDiagnostics().allows(Warning::TrivialGoal, assertion->name.range);
    if (const ObserverModel *observer = model.findObserver(property)) {
      if (mayHold && !observer->conditions.empty() && !observer->isAboutSteps)
        reviewConditions(*observer);
    } else if (const ProcessModel *process = model.findProcess(property)) {
      if (mayHold && question.goalKind == Goal::Kind::Satisfies && process->modifiers.property)
        reviewProperty(*process);
    }
    return false;
  }

private:
  Diagnostic &remark(SMRange place, const Twine &text) {
    DiagnosticEngine &diagnostics =
        question.expectation == Expectation::Vacuous ? discardedDiagnostics : lowering.theDiagnostics();
    return diagnostics.remark(Warning::TrivialGoal, place, text);
  }

  bool isSubformula(StringRef name) {
    auto &names = lowering.memo<ReferencedFormulaNames>();
    if (!names) {
      names.emplace();
      for (const ast::Definition *definition : model.source.definitions)
        if (isa<ast::FormulaDefinition>(definition))
          for (StringRef part : definitionsNamedBy(*definition))
            names->insert(part);
    }
    return !model.specs.empty() || names->contains(name);
  }

  /// Whether a condition is defined and has this value, according to `test`, which is hasFixedValue or hasInitialValue.
  bool conditionHasValue(decltype(hasFixedValue) test, bool value, const UnboundConstraint *condition) {
    const SystemModel *data = condition ? model.findSystem(question.system) : nullptr;
    if (!data)
      return false;
    auto &last = lowering.memo<SystemVariablesCache>();
    if (std::exchange(last.sourceModel, data) != data) {
      Lowered<ProgramSystem> system = lowerSystem(*data, lowering, {.keepsChoices = true, .isHasty = true});
      // Drop the ranges that lowering has inferred for `int` variables, since they follow from the system's behavior
      // and not from its types.
      for (ProgramVariable &variable : system ? MutableArrayRef(system->variables) : MutableArrayRef<ProgramVariable>())
        if (variable.elementType == DataType())
          variable.low = variable.high = std::nullopt;
      last.system = toOptional(std::move(system));
    }
    if (!last.system)
      return false;
    auto [known, isNew] = loweredConditionCache.try_emplace(condition);
    ProgramAction &action = known->second;
    if (isNew) {
      BoundObserver observer;
      ObserverTransition &step = observer.states.emplace_back().transitions.emplace_back();
      step.constraint = bindCondition(*condition, *data, discardedDiagnostics);
      if (step.constraint)
        action = lowerMonitor(observer, *data, *last.system).program.transitions.front().action;
    }
    return action.guard && (!action.defined || test(true, action.defined, *last.system)) &&
           test(value, action.guard, *last.system);
  }

  void reviewConditions(const ObserverModel &observer) {
    const UnboundConstraint *condition = observer.conditions.front().get();
    if (observer.isInvariant && conditionHasValue(hasFixedValue, true, condition))
      remark(observer.range, "'" + observer.name + "' is true for all values that its variables can have, whatever " +
                                 question.system + " does")
          .note("an invariant has to rule some values out; a value that leaves its range is an error without one");
    else if (!observer.isInvariant && conditionHasValue(hasInitialValue, true, condition))
      remark(question.range(),
             "this target is true in the first state, so " + question.system + " reaches it without a step")
          .note(
              "add to the condition what is true only later; if it is to be true in every state, write an `invariant`");
  }

  void reviewProperty(const ProcessModel &process) {
    if (LtsRef property = lowering.process(process, {}).value_or(nullptr); property && !property->hasError())
      remark(process.name.range,
             "'" + process.name.text + "' allows its actions in any order, so no system can violate it")
          .note("a property sees only the actions that it names; to forbid another, add it with `+ {...}`");
  }

  /// Whether a conjunct of the formula has the form `a -> <>b`, without a `[]` around it.
  static bool hasResponseWithoutAlways(const TemporalFormula &formula) {
    using Op = TemporalFormula::Op;
    if (formula.op == Op::And)
      return hasResponseWithoutAlways(*formula.lhs) || hasResponseWithoutAlways(*formula.rhs);
    return formula.op == Op::Implies && formula.lhs->op == Op::Action && formula.rhs->op == Op::Eventually;
  }

  /// Remarks on an assertion if it is trivial. Returns true if it seems to lack a `[]`.
  bool reviewAssertion(const AssertionModel &assertion, bool mayHold) {
    using Op = TemporalFormula::Op;
    const TemporalFormula &formula = *assertion.formula;
    auto conditionOf = [&](uint32_t fluent) { return model.fluents[fluent].condition.get(); };
    auto isFixed = [&](uint32_t fluent, bool value) {
      return conditionHasValue(hasFixedValue, value, conditionOf(fluent));
    };
    auto isAtFirst = [&](uint32_t fluent, bool value) {
      return conditionHasValue(hasInitialValue, value, conditionOf(fluent));
    };
    SMRange place = assertion.name.range;
    std::string name = "'" + assertion.name.text.str() + "'";
    bool isWorthTrying = mayHold && isShortFormula(formula);
    if (isWorthTrying && isTautology(formula, isFixed, lowering.theBudget())) {
      remark(place, name + " is true of every run, whatever " + question.system + " does")
          .note("it follows from its own form and from the types of any variables; is a name or an operator wrong?");
      return false;
    }
    if (isPropositional(formula)) {
      if (any_of(fluentsOf(formula), conditionOf))
        remark(place, name + " has no temporal operator, so it tests only the first state")
            .note("to test every state, write `invariant " + assertion.name.text +
                  " = CONDITION;`, or put `[]` in front of the formula");
      else
        remark(place, name + " has no temporal operator, so it tests only the first step")
            .note("put `[]` in front of the formula for `always`, or `<>` for `eventually`");
      return true;
    }
    if (isWorthTrying && isDecidedByFirstState(formula, true, isAtFirst)) {
      remark(place, "the first state makes " + name + " true, whatever " + question.system + " does afterwards")
          .note("to ask it of every state, put `[]` in front of the formula");
      return formula.op != Op::Eventually; // `<>p` is a sensible question even without `[]`.
    }
    if (mayHold && hasResponseWithoutAlways(formula)) {
      remark(place, name + " looks for the action in front of `->` only at the start of a run")
          .note("to ask it of every step, put `[]` in front of the formula");
      return true;
    }
    return false;
  }

  const Question &question;
  Lowering &lowering;
  const Model &model = lowering.theModel();
  DiagnosticEngine discardedDiagnostics{lowering.theDiagnostics().sourceManager()};
  std::map<const UnboundConstraint *, ProgramAction> loweredConditionCache;
};

} // namespace

void reviewTrivialGoals(const Question &question, MutableArrayRef<Answer> results, Lowering &lowering) {
  if (question.expectation == Expectation::Violated)
    return;
  if (question.goalKind == Goal::Kind::Refines) {
    if (question.goal && question.goal->mapping.empty() && question.system == question.property &&
        question.expectation != Expectation::Vacuous)
      lowering.theDiagnostics()
          .remark(Warning::TrivialGoal, question.range(), "every system refines itself")
          .note("name the specification behind `refines`");
    return;
  }
  TrivialGoalChecker goals(question, lowering);
  const Model &model = lowering.theModel();
  for (Answer &result : results) {
    bool holds = result.verdict == Verdict::Holds;
    if (!result.vacuous && goals.review(question.goalKind ? question.property : result.property, holds) && holds &&
        !keepsLtsaDefaults(question, model))
      result.setVacuous(result.property + " tests only the start of a run");
  }
  if (!results.empty())
    return;
  if (question.goalKind) {
    goals.review(question.property, /*mayHold=*/true);
    return;
  }
  for (const AssertionModel &assertion : model.assertions)
    if (!assertion.constraint)
      goals.review(assertion.name.text, /*mayHold=*/true);
  for (const ObserverModel *invariant : invariantsOf(question.system, model, lowering.theDiagnostics().sourceManager()))
    goals.review(invariant->name, /*mayHold=*/true);
}

} // namespace tenon
