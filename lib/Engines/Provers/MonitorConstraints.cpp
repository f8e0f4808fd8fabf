//===- MonitorConstraints.cpp - Gaps and overlaps -------------------------===//

#include "tenon/Engines/Provers/MonitorConstraints.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

/// A state within a sequence of steps has no name.
static std::string ofState(const ProgramLocation &location) {
  return location.name.empty() ? "" : " of '" + location.name + "'";
}

namespace {

class ConstraintChecker {
public:
  ConstraintChecker(const ProgramSystem &programSystem, DiagnosticEngine &diagnosticEngine, const Budget &limits)
      : system(programSystem), monitor(*programSystem.monitor), diagnostics(diagnosticEngine), budget(limits),
        terms(*programSystem.terms), smt(terms), solver(smt) {}

  /// False after an error.
  bool run();

private:
  using Constraints = std::vector<const ProgramTransition *>;
  void checkGap(const ProgramLocation &location, const Constraints &constraints);
  void checkOverlaps(const ProgramLocation &location, const Constraints &constraints);
  bool findCircle(Location start, Constraints &path);
  /// Values of the variables of the constraints with which the condition is true and all constraints are defined, as
  /// `a.x = 1, b = false`. Nullopt if there are none.
  std::optional<std::string> example(Term condition, const Constraints &constraints, const ProgramLocation &location);
  SmtAnswer tryValues(Term condition, ArrayRef<Term> variables, std::optional<std::vector<DataValue>> &values) const;
  Diagnostic &report(SMRange range, const Twine &message) {
    isRight &= monitor.isObserver;
    return monitor.isObserver ? diagnostics.warning(Warning::UncoveredValues, range, message)
                              : diagnostics.error(range, message);
  }
  /// An observer may wait, but a gap in the constraints of a property would stop the runs that reach it.
  void reportUndecided(SMRange range, const Twine &message) {
    isRight &= monitor.isObserver || diagnostics.allows(Warning::UncoveredValues, range);
    if (monitor.isObserver)
      diagnostics.warning(Warning::UncoveredValues, range, message);
    else
      diagnostics.refuse(Warning::UncoveredValues, range, message).note("`[else]` stands for all other cases");
  }

  const ProgramSystem &system;
  const Monitor &monitor;
  DiagnosticEngine &diagnostics;
  const Budget &budget;
  TermContext &terms;
  SmtContext smt;
  SmtSolver solver;
  bool isRight = true;
  bool isOpen = false; ///< A query about the current state needed the missing solver.
};

} // namespace

/// Takes the place of the solver where the variables have few values.
SmtAnswer ConstraintChecker::tryValues(Term condition, ArrayRef<Term> variables,
                                       std::optional<std::vector<DataValue>> &values) const {
  std::vector<StepInput> inputs;
  for (Term variable : variables)
    inputs.emplace_back().name = variable;
  for (Term variable : variableTermsOf(condition))
    if (!is_contained(variables, variable))
      inputs.emplace_back().name = variable;
  for (StepInput &input : inputs)
    input.narrowTo(system.variables[input.name->variable()]);
  if (countValues(inputs) > tuning::MaxEnumeratedMonitorValues)
    return SmtAnswer::Unknown;
  forEachValue(inputs, [&](ArrayRef<DataValue> row) {
    auto valueOf = [&](VariableId id) {
      return row[find_if(inputs, [&](const StepInput &input) { return input.name->variable() == id; }) -
                 inputs.begin()];
    };
    if (!values && !(evaluate(condition, valueOf).scalar() == Rational()))
      values = row.take_front(variables.size()).vec();
  });
  return values ? SmtAnswer::Satisfiable : SmtAnswer::Unsatisfiable;
}

std::optional<std::string> ConstraintChecker::example(Term condition, const Constraints &constraints,
                                                      const ProgramLocation &location) {
  if (condition == terms.boolean(false))
    return std::nullopt;
  std::vector<Term> parts{condition}, variables;
  std::set<VariableId> ids;
  for (const ProgramTransition *constraint : constraints) {
    if (constraint->action.defined)
      parts.push_back(constraint->action.defined);
    for (VariableId id : variablesOf(constraint->action.guard))
      ids.insert(id);
  }
  for (VariableId id : ids) {
    variables.push_back(terms.variable(id, system.variables[id].sort));
    parts.push_back(withinRange(terms, system.variables[id], variables.back()));
  }
  // If it cannot be written out, the solver gets it as it is, and says that it is too hard.
  Term whole = terms.andOf(parts), plain = whole;
  bool isPlain = !expandBinders(plain, system.variables, terms, budget, {.expandsArithmetic = true});
  solver.push();
  solver.add(isPlain ? plain : whole);
  SmtAnswer answer = solver.check(budget);
  std::optional<std::vector<DataValue>> values;
  if (answer == SmtAnswer::Satisfiable)
    values = leastValues(solver, variables, budget);
  solver.pop();
  if (!hasSolver())
    answer = tryValues(whole, variables, values);
  if (answer == SmtAnswer::Unknown && hasSolver() && solver.limit() == Budget::Limit::None)
    reportUndecided(location.range, "whether the constraints" + ofState(location) +
                                        " cover all cases, and each once, is too hard to decide");
  isOpen |= answer == SmtAnswer::Unknown && !hasSolver();
  if (answer != SmtAnswer::Satisfiable)
    return std::nullopt;
  std::vector<std::string> texts;
  for (auto [number, id] : enumerate(ids))
    if (values)
      texts.push_back(system.variables[id].name + " = " +
                      printValue((*values)[number], system.variables[id].elementType));
  return texts.empty() ? "any values" : join(texts, ", ");
}

void ConstraintChecker::checkGap(const ProgramLocation &location, const Constraints &constraints) {
  std::vector<Term> others;
  for (const ProgramTransition *constraint : constraints)
    others.push_back(terms.notOf(constraint->action.guard));
  std::optional<std::string> values = example(terms.andOf(others), constraints, location);
  if (!values)
    return;
  bool isSingle = constraints.size() == 1;
  report(location.range, Twine(isSingle ? "the constraint" : "the constraints") + ofState(location) + " " +
                             (isSingle ? "does" : "do") + " not cover all cases")
      .note((isSingle ? "it does not hold with " : "none holds with ") + *values)
      .note(monitor.isObserver ? "the observer waits there until one holds; `[else]` stands for all other cases"
                               : "`[else]` stands for all other cases");
}

void ConstraintChecker::checkOverlaps(const ProgramLocation &location, const Constraints &constraints) {
  for (size_t i = 0; i < constraints.size(); ++i)
    for (size_t k = i + 1; k < constraints.size(); ++k) {
      const ProgramTransition &first = *constraints[i], &second = *constraints[k];
      if (first.to == second.to)
        continue;
      std::optional<std::string> values =
          example(terms.andOf({first.action.guard, second.action.guard}), constraints, location);
      if (!values)
        continue;
      report(second.range, "two constraints of '" + location.name + "' that lead to different states hold together")
          .note(first.range, "both hold with " + *values);
    }
}

/// Who takes constraints at once and comes back to the same state by constraints alone does so for ever: the values
/// stay. In its initial state a monitor waits. The circles are found from their first state; `path` leads on from
/// there.
bool ConstraintChecker::findCircle(Location start, Constraints &path) {
  const Program &program = monitor.program;
  for (const ProgramTransition &transition : program.transitionsFrom(path.empty() ? start : path.back()->to)) {
    Location to = transition.to;
    bool isSeen = to != start && any_of(path, [to](const ProgramTransition *t) { return t->from == to; });
    if (transition.action.kind != ActionKind::Constraint || to == ErrorLocation || to == program.initial ||
        to < start || isSeen)
      continue;
    path.push_back(&transition);
    std::vector<Term> conditions;
    for (const ProgramTransition *constraint : path)
      conditions.push_back(constraint->action.guard);
    const ProgramLocation &first = program.locations[start];
    std::optional<std::string> values = example(terms.andOf(conditions), path, first);
    if (values && to == start) {
      isRight = false;
      diagnostics.error(first.range, "from '" + first.name + "' constraints lead back to it, without an action")
          .note("with " + *values + "; taken at once, one after the other, they would never end");
      return true;
    }
    if (values && findCircle(start, path))
      return true;
    path.pop_back();
  }
  return false;
}

bool ConstraintChecker::run() {
  const Program &program = monitor.program;
  for (Location number = 0; number < program.locations.size(); ++number) {
    Constraints constraints;
    for (const ProgramTransition &transition : program.transitionsFrom(number))
      if (transition.action.kind == ActionKind::Constraint)
        constraints.push_back(&transition);
    if (constraints.empty())
      continue;
    checkGap(program.locations[number], constraints);
    if (!monitor.isObserver)
      checkOverlaps(program.locations[number], constraints);
    Constraints path;
    if (system.reading == ConstraintReading::Urgent && number != program.initial)
      findCircle(number, path);
    if (std::exchange(isOpen, false))
      reportUndecided(program.locations[number].range,
                      needsSolver("checking the constraints of '" + program.locations[number].name + "'"));
  }
  return isRight;
}

bool checkMonitorConstraints(const ProgramSystem &system, DiagnosticEngine &diagnostics, const Budget &budget) {
  bool hasConstraints = system.monitor && any_of(system.monitor->program.transitions, [](const ProgramTransition &t) {
                          return t.action.kind == ActionKind::Constraint;
                        });
  return !hasConstraints || system.monitor->role != Monitor::Role::Property ||
         ConstraintChecker(system, diagnostics, budget).run();
}

} // namespace tenon
