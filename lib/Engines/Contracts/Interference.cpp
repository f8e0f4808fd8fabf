//===- Interference.cpp - Writes of other components to shared variables --===//

#include "Interference.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns the value that a store writes to a mutex, and the index if it is an array of mutexes.
static std::pair<Term, Term> valueAndIndexOf(const ProgramAction::Store &store) {
  if (store.value->op() == TermOp::Store && store.value->operand(0)->op() == TermOp::Variable)
    return {store.value->operand(2), store.value->operand(1)};
  return {store.value, store.index};
}

/// Returns true if a step is blocked while the mutex, or its element at `index`, is held.
static bool isBlockedWhileMutexHeld(const ProgramAction &action, const ProgramVariable &mutex, VariableId id,
                                    Term index, TermContext &terms) {
  Term held = index ? terms.store(terms.variable(id, mutex.sort), index, terms.boolean(true)) : terms.boolean(true);
  auto isFalseIfHeld = [&](Term guard) {
    return guard && terms.substitute(guard, [&](VariableId other) { return other == id ? held : nullptr; }) ==
                        terms.boolean(false);
  };
  return isFalseIfHeld(action.guard) || isFalseIfHeld(action.guardAfter);
}

/// Returns true if the program holds the mutex on every path to a step that unlocks it. Returns false for a step that
/// unlocks it only for its communication partners and then locks it again.
static bool holdsMutexWhenUnlocking(const Program &program, const ProgramAction &releasing,
                                    const ProgramAction::Store &release, TermContext &terms) {
  auto [value, index] = valueAndIndexOf(release);
  auto sets = [&, index = index](const ProgramAction &action, bool isHeld) {
    return any_of(action.stores, [&](const ProgramAction::Store &store) {
      return store.variable == release.variable && valueAndIndexOf(store) == std::pair(terms.boolean(isHeld), index);
    });
  };
  if (value != terms.boolean(false) || (index && !isConstant(index)) || !sets(releasing, false))
    return false;
  auto takes = [&, index = index](const ProgramAction &action) {
    return sets(action, true) &&
           isBlockedWhileMutexHeld(action, program.variables[release.variable], release.variable, index, terms);
  };
  SetVector<Location> unheld;
  auto visit = [&](Location location) { return location != ErrorLocation && unheld.insert(location); };
  visit(program.initial);
  for (const ProgramTransition &step : program.transitions)
    if (sets(step.action, false))
      visit(step.to);
  for (size_t next = 0; next != unheld.size();)
    for (const ProgramTransition &step : program.transitionsFrom(unheld[next++])) {
      if (sets(step.action, false))
        return false;
      if (!takes(step.action))
        visit(step.to);
    }
  return true;
}

/// Records in `changed` the elements that a store may change. `before` is the variable that denotes the overwritten
/// value.
static void recordStoredElements(const ProgramAction::Store &store, VariableId before, ChangedVariable &changed) {
  auto addElement = [&](Term index) {
    if (index->op() != TermOp::Constant)
      changed.isAnyElementChanged = true;
    else if (const DynamicAPInt &number = index->constant().numerator;
             number >= 0 && number < changed.declaration->type.size())
      changed.elements.insert(static_cast<int64_t>(number));
  };
  if (store.index)
    return addElement(store.index);
  SetVector<Term> values;
  values.insert(store.value);
  for (size_t next = 0; next != values.size();) {
    Term value = values[next++];
    if (value->op() == TermOp::Store) {
      addElement(value->operand(1));
      values.insert(value->operand(0));
    } else if (value->op() == TermOp::IfThenElse) {
      values.insert(value->operand(1));
      values.insert(value->operand(2));
    } else if (value->op() != TermOp::Variable || value->variable() != before) {
      changed.isAnyElementChanged = true;
    }
  }
}

/// Returns the stores of an action, each with the variable that denotes the overwritten value. For an action that is
/// split at its communication, includes the stores of both halves: the partner sees those of the first half, and those
/// of the second may overwrite the partner's.
static std::vector<std::pair<ProgramAction::Store, VariableId>> storesOf(const ProgramAction &action) {
  std::vector<std::pair<ProgramAction::Store, VariableId>> stores;
  auto add = [&](const ProgramAction &part, VariableId first) {
    for (const ProgramAction::Store &store : part.stores)
      stores.emplace_back(store, first + store.variable);
  };
  add(action, 0);
  if (!action.halves.empty()) {
    add(action.halves.front(), 0);
    add(action.halves.back(), FirstResumed);
  }
  return stores;
}

static void recordWritesOfComponent(const ComponentModel &component, const Model &model,
                                    MutableArrayRef<ChangedVariable> variables) {
  TermContext terms;
  Program program = lowerAsPartner(component, model, terms);
  for (VariableId id : storesBeyondTransitions(program, component))
    for (ChangedVariable &changed : variables)
      changed.isAnyElementChanged |= changed.declaration->name == program.variables[id].name;
  // Unroll loops first, since a loop would appear to change whole arrays.
  if (Program copies = program; !expandBinders(copies, program.variables, terms, Budget()))
    program = std::move(copies);
  for (const ProgramTransition &step : program.transitions)
    for (const auto &[store, before] : storesOf(step.action)) {
      const ProgramVariable &variable = program.variables[store.variable];
      bool onlyDelays = variable.sourcePath && variable.sourcePath->isMutex &&
                        (valueAndIndexOf(store).first == terms.boolean(true) ||
                         holdsMutexWhenUnlocking(program, step.action, store, terms));
      for (ChangedVariable &changed : variables)
        if (variable.isShared && !onlyDelays && changed.declaration->name == variable.name)
          recordStoredElements(store, before, changed);
    }
}

std::vector<ChangedVariable> variablesChangedByOthers(StringRef definition, const SystemModel &alone,
                                                      const Model &model) {
  std::vector<ChangedVariable> variables;
  for (const SystemLeaf &leaf : alone.leaves)
    if (leaf.component && leaf.component->isShared)
      for (const VariableModel &variable : leaf.component->variables)
        if (!variable.isThreadLink) // Skip the flags that start and join threads. They are private to each parent, even
                                    // if their names agree.
          variables.push_back({&variable});
  if (variables.empty())
    return variables;
  for (const ComponentModel *other : componentsInParallelWith(definition, alone, model))
    if (!other->shared.empty())
      recordWritesOfComponent(*other, model, variables);
  erase_if(variables,
           [](const ChangedVariable &changed) { return !changed.isAnyElementChanged && changed.elements.empty(); });
  return variables;
}

/// Returns the successor of `value` in a cycle through all values of a variable, or of its element type.
static Term cyclicSuccessorValue(Term value, const ProgramVariable &variable, TermContext &terms) {
  if (value->sort().kind == SortKind::Bool)
    return terms.notOf(value);
  Term next = terms.add(value, terms.number(value->sort(), DynamicAPInt(1)));
  if (!variable.low)
    return next;
  return terms.ifThenElse(terms.equal(value, terms.number(value->sort(), *variable.high)),
                          terms.number(value->sort(), *variable.low), next);
}

void addInterference(ProgramSystem &system, ArrayRef<ChangedVariable> variables) {
  TermContext &terms = *system.terms;
  for (Program &provider : make_filter_range(system.components, std::mem_fn(&Program::isShared)))
    for (VariableId id = 0; id < provider.variables.size(); ++id) {
      const ProgramVariable &variable = provider.variables[id];
      const auto *changed =
          find_if(variables, [&](const ChangedVariable &one) { return one.declaration->name == variable.name; });
      if (changed == variables.end() || findInfiniteVariable(variable)) // An infinite variable has no LTS.
        continue;
      Term whole = terms.variable(id, variable.sort);
      bool isArray = variable.sort.kind == SortKind::Array;
      for (uint64_t element = 0; element < (isArray ? variable.sort.length : 1); ++element) {
        if (!changed->isAnyElementChanged && !changed->elements.contains(static_cast<int64_t>(element)))
          continue;
        Term index = isArray ? terms.integer(static_cast<int64_t>(element)) : nullptr;
        Term next = cyclicSuccessorValue(isArray ? terms.select(whole, index) : whole, variable, terms);
        provider.transitions.emplace_back().action = ProgramAction::assignment(id, next, index);
      }
    }
}

} // namespace tenon
