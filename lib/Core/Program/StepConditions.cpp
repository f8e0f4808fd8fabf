//===- StepConditions.cpp - Conditions on whole steps ---------------------===//

#include "tenon/Core/Program/StepConditions.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

bool hasStepInvariant(const ProgramSystem &system) {
  return system.monitor && any_of(system.monitor->program.transitions,
                                  [](const ProgramTransition &t) { return t.stepViolation != nullptr; });
}

bool watchesCutSteps(const ProgramSystem &system) {
  return system.bound && system.monitor &&
         any_of(system.monitor->program.transitions, std::mem_fn(&ProgramTransition::testsCutSteps));
}

Term testAfterCut(const ProgramTransition &transition, TermContext &terms) {
  if (!transition.testsCutSteps)
    return nullptr;
  if (transition.stepViolation)
    return transition.stepViolation;
  const ProgramAction &test = transition.action;
  return test.defined ? terms.implies(test.defined, test.guard) : test.guard;
}

std::vector<VariableId> observedVariables(const ProgramSystem &system) {
  std::vector<VariableId> all = system.observed;
  auto add = [&](Term condition) {
    if (condition)
      for (VariableId id : variablesOf(condition))
        all.push_back(id % system.variables.size());
  };
  add(system.bound);
  add(system.initially);
  if (system.monitor)
    for (const ProgramTransition &transition : system.monitor->program.transitions)
      add(transition.stepViolation);
  return all;
}

std::vector<ProgramVariable> doubledVariables(ArrayRef<ProgramVariable> variables) {
  std::vector<ProgramVariable> all = variables;
  append_range(all, variables);
  return all;
}

std::vector<ProgramVariable> withoutRanges(std::vector<ProgramVariable> variables) {
  for (ProgramVariable &variable : variables)
    variable.low = variable.high = std::nullopt;
  return variables;
}

namespace {

/// Simplifies each `store(a, i, v)[j]` in a term to `j == i ? v : a[j]`, so that no engine has to build the
/// intermediate arrays.
struct SelectSimplifier {
  Term simplify(Term term) {
    if (term->operands().empty())
      return term;
    if (Term known = simplifiedTermCache.lookup(term))
      return known;
    SmallVector<Term, 4> operands;
    for (Term operand : term->operands())
      operands.push_back(simplify(operand));
    return simplifiedTermCache[term] = term->op() == TermOp::Select ? elements.elementAt(operands[0], operands[1])
                                                                    : terms.make(term->op(), operands, term->sort());
  }

  TermContext &terms;
  ArrayElements elements{terms};
  DenseMap<Term, Term> simplifiedTermCache{};
};

} // namespace

Term conditionAfter(Term condition, const SystemStep &step, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  size_t count = system.variables.size();
  Term after = terms.substitute(condition, [&](VariableId id) -> Term {
    if (id >= count)
      return terms.variable(id - count, system.variables[id - count].sort);
    for (const SystemStep::Update &update : reverse(step.updates))
      if (update.variable == id)
        return update.value;
    return nullptr;
  });
  return after == condition ? after
                            : simplifiedByRanges(SelectSimplifier{terms}.simplify(after), system.variables, terms);
}

static void addConjunctsOf(Term condition, SmallSetVector<Term, 8> &found, TermContext &terms) {
  bool isNor = condition->op() == TermOp::Not && condition->operand(0)->op() == TermOp::Or;
  if (!isNor && condition->op() != TermOp::And)
    found.insert(condition);
  else
    for (Term part : (isNor ? condition->operand(0) : condition)->operands())
      addConjunctsOf(isNor ? terms.notOf(part) : part, found, terms);
}

Term withoutKnownConjuncts(Term condition, Term known, TermContext &terms) {
  SmallSetVector<Term, 8> wanted, given;
  addConjunctsOf(condition, wanted, terms);
  addConjunctsOf(known, given, terms);
  wanted.remove_if([&](Term part) { return given.contains(part); });
  return terms.andOf(wanted.getArrayRef());
}

bool meetsInitially(const ProgramSystem &system, ArrayRef<DataValue> values) {
  return !system.initially || isTrue(evaluate(system.initially, [&](VariableId id) { return values[id]; }).scalar());
}

void setInitialRow(const ProgramSystem &system, size_t row, MutableArrayRef<DataValue> values) {
  const int64_t *number = system.initialRows->rows[row].data();
  for (VariableId id : system.initialRows->variables)
    for (Rational &element : values[id].elements.edit())
      element = DynamicAPInt(*number++);
}

} // namespace tenon
