//===- Interference.cpp - What others do to shared variables --------------===//

#include "Interference.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// For a store in a mutex, this is what it stores and, in an array of them, where.
static std::pair<Term, Term> valueAndIndexOf(const ProgramAction::Store &store) {
  if (store.value->op() == TermOp::Store && store.value->operand(0)->op() == TermOp::Variable)
    return {store.value->operand(2), store.value->operand(1)};
  return {store.value, store.index};
}

/// Whether each way to a step that frees this mutex has taken it, and has not freed it since.
static bool isHeldWhenFreed(const Program &program, const ProgramAction::Store &release, TermContext &terms) {
  auto [value, index] = valueAndIndexOf(release);
  if (value != terms.boolean(false) || (index && !isConstant(index)))
    return false;
  auto takes = [&, index = index](const ProgramAction::Store &store) {
    return store.variable == release.variable && valueAndIndexOf(store) == std::pair(terms.boolean(true), index);
  };
  SetVector<Location> unheld;
  auto visit = [&](Location location) { return location != ErrorLocation && unheld.insert(location); };
  visit(program.initial);
  for (const ProgramTransition &step : program.transitions)
    if (is_contained(step.action.stores, release))
      visit(step.to);
  for (size_t next = 0; next != unheld.size();)
    for (const ProgramTransition &step : program.from(unheld[next++])) {
      if (is_contained(step.action.stores, release))
        return false;
      if (none_of(step.action.stores, takes))
        visit(step.to);
    }
  return true;
}

static void addChangedVariables(const ComponentModel &component, const Model &model, StringSet<> &changed) {
  TermContext terms;
  std::optional<Diagnostic> unheard;
  Program program = lowerComponent(component, model, terms, {.problem = &unheard});
  for (const ProgramTransition &step : program.transitions)
    for (const ProgramAction::Store &store : step.action.stores) {
      const ProgramVariable &variable = program.variables[store.variable];
      bool onlyDelays = variable.written && variable.written->isMutex &&
                        (valueAndIndexOf(store).first == terms.boolean(true) || isHeldWhenFreed(program, store, terms));
      if (variable.isShared && !onlyDelays)
        changed.insert(variable.name);
    }
}

std::vector<const VariableModel *> variablesChangedByOthers(StringRef definition, const SystemModel &alone,
                                                            const Model &model) {
  std::vector<const VariableModel *> variables;
  for (const SystemLeaf &leaf : alone.leaves)
    if (leaf.component && leaf.component->isShared)
      append_range(variables, make_pointer_range(leaf.component->variables));
  if (variables.empty())
    return variables;
  StringSet<> changed;
  for (const ComponentModel *other : componentsBeside(definition, alone, model))
    if (!other->shared.empty())
      addChangedVariables(*other, model, changed);
  erase_if(variables, [&](const VariableModel *variable) { return !changed.contains(variable->name); });
  return variables;
}

/// The value after `value` in a cycle through all values of a variable, or of its elements.
static Term nextInCycle(Term value, const ProgramVariable &variable, TermContext &terms) {
  if (value->sort().kind == SortKind::Bool)
    return terms.notOf(value);
  Term next = terms.add(value, terms.number(value->sort(), DynamicAPInt(1)));
  if (!variable.low)
    return next;
  return terms.ifThenElse(terms.equal(value, terms.number(value->sort(), *variable.high)),
                          terms.number(value->sort(), *variable.low), next);
}

void addInterference(ProgramSystem &system, ArrayRef<const VariableModel *> variables) {
  TermContext &terms = *system.terms;
  for (Program &provider : make_filter_range(system.components, std::mem_fn(&Program::isShared)))
    for (VariableId id = 0; id < provider.variables.size(); ++id) {
      const ProgramVariable &variable = provider.variables[id];
      if (!is_contained(map_range(variables, std::mem_fn(&VariableModel::name)), variable.name))
        continue;
      Term whole = terms.variable(id, variable.sort);
      bool isArray = variable.sort.kind == SortKind::Array;
      for (uint64_t element = 0; element < (isArray ? variable.sort.length : 1); ++element) {
        Term index = isArray ? terms.integer(static_cast<int64_t>(element)) : nullptr;
        Term next = nextInCycle(isArray ? terms.select(whole, index) : whole, variable, terms);
        provider.transitions.emplace_back().action = ProgramAction::assignment(id, next, index);
      }
    }
}

} // namespace tenon
