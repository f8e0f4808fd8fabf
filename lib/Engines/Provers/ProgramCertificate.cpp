//===- ProgramCertificate.cpp - Invariants, checked again -----------------===//

#include "tenon/Engines/Provers/ProgramCertificate.h"

#include "tenon/Core/Program/TraceFormula.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Engines/Provers/Enabling.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

namespace {

class InvariantChecker {
public:
  InvariantChecker(const ProgramSystem &programSystem, ReachabilityGoal asked, const ProgramInvariant &given,
                   const Budget &limits)
      : system(programSystem), goal(asked), invariant(given), budget(limits), terms(*programSystem.terms), smt(terms),
        solver(smt, tuning::InvariantCertifierEffort) {
    for (const ProgramInvariant::Entry &entry : invariant.entries) {
      numbers[key(entry.place)] = entries.size();
      entries.push_back(&entry);
      for (const Lemma &lemma : entry.lemmas)
        for (Term bound : lemma.forAll)
          nextName = std::max(nextName, bound->variable() + 1);
    }
    nextName = std::max(nextName, static_cast<VariableId>(system.variables.size()));
  }

  std::optional<bool> run();

private:
  static StringRef key(const Place &place) {
    return {reinterpret_cast<const char *>(place.data()), place.size() * sizeof(Location)};
  }
  Term ranges() const;
  Term valueAfter(const std::vector<Term> &values, Term term) const {
    return terms.substitute(term, [&](VariableId id) { return id < values.size() ? values[id] : nullptr; });
  }
  bool check(const Place &place, const std::vector<Term> &values);
  bool checkInitially();
  bool checkEntry(const ProgramInvariant::Entry &entry);
  bool checkStep(const SystemStep &step);
  bool checkSafety(const Place &place, ArrayRef<SystemStep> steps);
  /// Whether the conditions of the solver contradict each other.
  bool isImpossible();

  const ProgramSystem &system;
  PlacesOfRest rest{system};
  ReachabilityGoal goal;
  const ProgramInvariant &invariant;
  const Budget &budget;
  TermContext &terms;
  SmtContext smt;
  SmtSolver solver;
  EnablingConditions enabling{terms};
  StringMap<size_t> numbers;
  std::vector<const ProgramInvariant::Entry *> entries;
  VariableId nextName = 0;
  bool isKnown = true;
};

} // namespace

bool InvariantChecker::isImpossible() {
  SmtAnswer answer = solver.check(budget);
  isKnown &= answer != SmtAnswer::Unknown;
  return answer == SmtAnswer::Unsatisfiable;
}

Term InvariantChecker::ranges() const {
  std::vector<Term> parts;
  for (auto [id, variable] : enumerate(system.variables))
    parts.push_back(withinRange(terms, variable, terms.variable(static_cast<VariableId>(id), variable.sort)));
  return terms.andOf(parts);
}

/// Whether, under the conditions of the solver, what the invariant says about the place is true of these values.
bool InvariantChecker::check(const Place &place, const std::vector<Term> &values) {
  auto number = numbers.find(key(place));
  if (number == numbers.end())
    return isImpossible();
  std::vector<const Lemma *> wanted;
  for (const Lemma &lemma : entries[number->second]->lemmas)
    wanted.push_back(&lemma);
  Lemma range{{}, ranges()};
  wanted.push_back(&range);
  for (const Lemma *lemma : wanted) {
    Term condition = valueAfter(values, lemma->condition);
    if (condition == terms.boolean(true))
      continue;
    solver.push();
    solver.add(terms.notOf(condition));
    bool holds = isImpossible();
    solver.pop();
    if (!holds)
      return false;
  }
  return true;
}

bool InvariantChecker::checkInitially() {
  std::vector<Term> values;
  TraceFormula formula(system, nextName);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    values.push_back(formula.valueOf(id, 0));
  solver.push();
  solver.add(formula.formula());
  bool holds = check(initialPlace(system), values);
  solver.pop();
  return holds;
}

bool InvariantChecker::checkStep(const SystemStep &step) {
  std::vector<Term> values, results;
  for (auto [id, variable] : enumerate(system.variables))
    values.push_back(terms.variable(static_cast<VariableId>(id), variable.sort));
  results = values;
  solver.push();
  std::vector<Term> chosen;
  for (const StepInput &input : step.inputs) {
    chosen.push_back(terms.variable(nextName + static_cast<VariableId>(chosen.size()), input.name->sort()));
    solver.add(input.boundsCondition(terms, chosen.back()));
  }
  solver.add(withInputs(terms, step.guard, chosen));
  for (const SystemStep::Update &update : step.updates)
    results[update.variable] = withInputs(terms, update.value, chosen);
  bool holds = check(step.target, results);
  solver.pop();
  return holds;
}

bool InvariantChecker::checkSafety(const Place &place, ArrayRef<SystemStep> steps) {
  if (goal == ReachabilityGoal::Violation)
    return !isViolation(system, place) || isImpossible();
  if (is_contained(ArrayRef(place).take_front(system.components.size()), ErrorLocation) || rest.contains(place))
    return true;
  std::vector<Term> enabled;
  for (const SystemStep &step : steps)
    if (Term condition = enabling.conditionOf(step))
      enabled.push_back(condition);
  solver.push();
  solver.add(terms.notOf(terms.orOf(enabled)));
  bool isSafe = isImpossible();
  solver.pop();
  return isSafe;
}

/// A place after which nothing happens that matters has no steps to check.
bool InvariantChecker::checkEntry(const ProgramInvariant::Entry &entry) {
  bool isError = any_of(ArrayRef<Location>(entry.place).take_front(system.components.size()),
                        [](Location location) { return location == ErrorLocation; });
  std::vector<SystemStep> steps;
  if (!isError)
    steps = stepsFrom(system, entry.place);
  solver.push();
  solver.add(ranges());
  for (const Lemma &lemma : entry.lemmas)
    solver.addForAll(lemma.forAll, lemma.condition);
  bool holds = checkSafety(entry.place, steps);
  for (const SystemStep &step : steps)
    holds = holds && checkStep(step);
  solver.pop();
  return holds;
}

std::optional<bool> InvariantChecker::run() {
  SmtWatch watch(smt, budget);
  bool holds = checkInitially();
  for (const ProgramInvariant::Entry *entry : entries)
    holds = holds && budget.exceeded() == Budget::Limit::None && checkEntry(*entry);
  if (!isKnown || budget.exceeded() != Budget::Limit::None)
    return std::nullopt;
  return holds;
}

std::optional<bool> certifyInvariant(const ProgramSystem &system, ReachabilityGoal goal,
                                     const ProgramInvariant &invariant, const Budget &budget) {
  ProgramSystem copies = system;
  if (expandForSolver(copies, budget))
    return std::nullopt;
  return InvariantChecker(copies, goal, invariant, budget).run();
}

/// Nodes of the term as it prints, up to a limit.
static size_t printedSize(Term term, size_t limit) {
  size_t size = 1;
  for (Term operand : term->operands()) {
    if (size >= limit)
      break;
    size += printedSize(operand, limit - size);
  }
  return size;
}

/// A lemma that prints long is cut.
constexpr size_t MaxLemmaSize = 400;

static std::string describeLemma(const Lemma &lemma, const ProgramSystem &system,
                                 function_ref<std::string(VariableId)> nameOfVariable) {
  if (printedSize(lemma.condition, MaxLemmaSize) >= MaxLemmaSize)
    return "...";
  auto nameOf = [&](VariableId id) {
    return id < system.variables.size() ? nameOfVariable(id) : "i" + std::to_string(id);
  };
  std::vector<std::string> bound;
  for (Term variable : lemma.forAll)
    bound.push_back(nameOf(variable->variable()));
  std::string condition = printTerm(lemma.condition, nameOf);
  return bound.empty() ? condition : "forall " + join(bound, ", ") + ": " + condition;
}

std::vector<std::string> describeInvariant(const ProgramSystem &system, const ProgramInvariant &invariant) {
  std::vector<std::string> lines;
  for (const ProgramInvariant::Entry &entry : invariant.entries) {
    std::vector<std::string> locations, conditions;
    for (auto [number, location] : enumerate(entry.place))
      locations.push_back(location == ErrorLocation ? "ERROR" : programAt(system, number).locations[location].name);
    for (const Lemma &lemma : entry.lemmas)
      conditions.push_back(describeLemma(lemma, system, [&](VariableId id) { return system.variables[id].name; }));
    if (!conditions.empty())
      lines.push_back("(" + join(locations, ", ") + "): " + join(conditions, ", "));
  }
  return lines;
}

std::vector<std::string> showInvariant(const ProgramSystem &system, const ProgramInvariant &invariant) {
  std::vector<std::string> lines;
  StringSet<> known;
  for (const ProgramInvariant::Entry &entry : invariant.entries) {
    std::vector<std::string> conditions;
    for (Lemma lemma : entry.lemmas) {
      if (printedSize(lemma.condition, MaxLemmaSize) < MaxLemmaSize)
        lemma.condition = withoutAuxiliaryVariables(lemma.condition, system);
      if (lemma.condition != system.terms->boolean(true))
        conditions.push_back(
            describeLemma(lemma, system, [&](VariableId id) { return displayNameOfColumn(system, id); }));
    }
    if (conditions.empty())
      continue;
    if (std::string line = describeLocationsForUser(system, entry.place) + ": " + join(conditions, ", ");
        known.insert(line).second)
      lines.push_back(std::move(line));
  }
  return lines;
}

} // namespace tenon
