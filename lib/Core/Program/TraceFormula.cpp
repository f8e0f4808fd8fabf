//===- TraceFormula.cpp - Traces in single-assignment form ----------------===//

#include "tenon/Core/Program/TraceFormula.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// The formula
//===----------------------------------------------------------------------===//

TraceFormula::TraceFormula(const ProgramSystem &programSystem, VariableId firstOfNames)
    : system(programSystem), terms(*programSystem.terms), nextName(firstOfNames),
      history(programSystem.variables.size()) {
  size_t count = system.variables.size();
  current.assign(count, nullptr);
  required.emplace_back();
  std::vector<Term> conditions;
  // An initializer may speak of any variable: those that are arbitrary come first.
  for (VariableId id = 0; id < count; ++id)
    if (!system.variables[id].initial) {
      Term value = choose(id, system.variables[id].sort);
      conditions.push_back(withinRange(terms, system.variables[id], value));
      assign(id, value);
    }
  for (VariableId id = 0; id < count; ++id)
    if (Term value = system.variables[id].initial)
      assign(id, at(value, 0));
  if (system.initially)
    conditions.push_back(at(system.initially, 0));
  required.back() = terms.andOf(conditions);
}

Term TraceFormula::freshName(const Sort &sort) {
  return terms.variable(nextName++, sort);
}

Term TraceFormula::choose(VariableId variable, const Sort &sort) {
  Term name = freshName(sort);
  chosen.push_back({name, variable, required.size() - 1});
  return name;
}

void TraceFormula::assign(VariableId variable, Term value) {
  if (value->op() != TermOp::Constant && value->op() != TermOp::Variable) {
    Term name = freshName(value->sort());
    defined.push_back({name, value, variable, required.size() - 1});
    value = name;
  }
  current[variable] = value;
  history[variable].emplace_back(required.size() - 1, value);
}

void TraceFormula::push(const SystemStep &step) {
  std::vector<Term> before = current;
  required.emplace_back();
  std::vector<Term> names, conditions{nullptr};
  for (const StepInput &input : step.inputs) {
    names.push_back(choose(step.updates.empty() ? FirstInput : step.updates.front().variable, input.name->sort()));
    conditions.push_back(input.boundsCondition(terms, names.back()));
  }
  auto translate = [&](Term term) {
    return terms.substitute(term, [&](VariableId id) { return id < FirstInput ? before[id] : names[id - FirstInput]; });
  };
  conditions.front() = translate(step.guard);
  for (const SystemStep::Update &update : step.updates)
    assign(update.variable, translate(update.value));
  required.back() = terms.andOf(conditions);
}

Term TraceFormula::valueOf(VariableId variable, size_t step) const {
  ArrayRef<std::pair<size_t, Term>> values = history[variable];
  auto after = upper_bound(values, step, [](size_t wanted, const auto &entry) { return wanted < entry.first; });
  return std::prev(after)->second;
}

Term TraceFormula::at(Term term, size_t step) const {
  return terms.substitute(term, [&](VariableId id) { return valueOf(id, step); });
}

Term TraceFormula::formula() const {
  std::vector<Term> parts = required;
  for (const Definition &definition : defined)
    parts.push_back(terms.equal(definition.name, definition.value));
  return terms.andOf(parts);
}

//===----------------------------------------------------------------------===//
// Runs
//===----------------------------------------------------------------------===//

ConcreteMove moveOf(const ProgramSystem &system, const SystemStep &step, ArrayRef<DataValue> inputs) {
  ConcreteMove move{step.movers, inputs};
  // A call that fails before the environment has answered makes no choice: any value will do.
  if (step.delivery == Delivery::ArgumentsFailed && step.movers.size() == 1)
    for (const StepInput &input : transitionAt(system, step.movers.front()).action.inputs)
      move.inputs.insert(move.inputs.end() - std::ssize(inputs), valueNearestZero(input.asVariable()));
  return move;
}

bool operator==(const SystemStep &a, const SystemStep &b) {
  auto members = [](const SystemStep &step) {
    return std::tie(step.guard, step.movers, step.target, step.inputs, step.message, step.delivery, step.duties,
                    step.overwrites, step.isCut);
  };
  auto storeOf = [](const SystemStep::Update &update) { return std::pair(update.variable, update.value); };
  return members(a) == members(b) && std::ranges::equal(a.updates, b.updates, {}, storeOf, storeOf);
}

hash_code hash_value(const SystemStep &step) {
  return hash_combine(step.guard, hash_combine_range(step.movers.begin(), step.movers.end()),
                      hash_combine_range(step.target.begin(), step.target.end()));
}

void ProgramRun::append(const ProgramSystem &system, const SystemStep &step, ArrayRef<DataValue> inputs) {
  steps.append(step);
  moves.append(moveOf(system, step, inputs));
}

ProgramRun runOf(const ProgramSystem &system, const InternedVector<SystemStep> &steps, const TraceFormula &formula,
                 ArrayRef<DataValue> values) {
  ProgramRun run;
  DenseMap<VariableId, size_t> choiceOf;
  for (auto [number, choice] : enumerate(formula.choices()))
    choiceOf[choice.name->variable()] = number;
  std::vector<Term> initial;
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    Term value = formula.valueOf(id, 0);
    if (!system.variables[id].initial)
      run.initialValues.push_back(values[choiceOf.lookup(value->variable())]);
    else
      run.initialValues.push_back({}); // Once the arbitrary ones are known.
  }
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (Term value = system.variables[id].initial)
      run.initialValues[id] = evaluate(value, [&](VariableId other) { return run.initialValues[other]; });
  size_t next = 0;
  while (next < formula.choices().size() && formula.choices()[next].step == 0)
    ++next;
  for (const SystemStep &step : steps) {
    run.append(system, step, values.slice(next, step.inputs.size()));
    next += step.inputs.size();
  }
  run.replay = replayRun(system, run.initialValues, run.moves);
  return run;
}

} // namespace tenon
