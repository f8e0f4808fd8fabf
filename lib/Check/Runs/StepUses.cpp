//===- StepUses.cpp - The variables that steps read and write -------------===//

#include "tenon/Check/Runs/StepUses.h"

#include "Recorder.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/OmittedSteps.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Collects the reads and writes of one step of a model. A store that leaves an element unchanged counts as a read.
class UseFinder {
public:
  UseFinder(const ProgramSystem &system, const ConcreteState &state) : system(system), state(state) {}

  void addAction(const ProgramAction &action);
  void addChanges(const ConcreteState &after);
  std::vector<Run::Use> result(const DeclaredVariables &declared) const;

private:
  uint32_t elementAt(Term index) const;
  void addTerm(Term term, uint32_t element = Run::Use::All);
  void addStored(VariableId array, Term value);

  const ProgramSystem &system;
  const ConcreteState &state;
  std::set<Run::Use> uses;
  DenseSet<std::pair<Term, uint32_t>> seenTerms;
  DenseSet<std::pair<VariableId, Term>> seenStores;
};

} // namespace

/// Evaluates an array index in the state before the step. Returns Run::MemoryAccess::All if that state does not determine it.
uint32_t UseFinder::elementAt(Term index) const {
  if (!index->freeIndices().empty() ||
      any_of(variablesOf(index), [&](VariableId id) { return id >= system.variables.size(); }))
    return Run::Use::All;
  const DynamicAPInt value = valueIn(state, {}, index).scalar().numerator;
  if (value < 0)
    return Run::Use::All;
  return static_cast<uint32_t>(static_cast<int64_t>(std::min(value, DynamicAPInt(Run::Use::All))));
}

/// Records the reads of a term. If the term is an array, only `element` of it is read.
void UseFinder::addTerm(Term term, uint32_t element) {
  if (!seenTerms.insert({term, element}).second)
    return;
  if (term->op() == TermOp::Variable && term->variable() < FirstInput)
    uses.insert({declaredVariable(term->variable()), element});
  for (auto [position, operand] : enumerate(term->operands())) {
    bool isSameArray = term->op() == TermOp::Store ? position == 0 : term->op() == TermOp::IfThenElse && position != 0;
    bool isIndexed = term->op() == TermOp::Select && position == 0;
    addTerm(operand, isIndexed ? elementAt(term->operand(1)) : isSameArray ? element : Run::Use::All);
  }
}

/// Records the accesses in the term for an array's new value. In `store(a, i, v)`, the old array `a` only supplies the unchanged elements, so it does not count as read.
void UseFinder::addStored(VariableId array, Term value) {
  if (!seenStores.insert({array, value}).second || (value->op() == TermOp::Variable && value->variable() == array))
    return;
  if (value->op() == TermOp::Store) {
    uses.insert({array, elementAt(value->operand(1))});
    addStored(array, value->operand(0));
    addTerm(value->operand(1));
    addTerm(value->operand(2));
  } else if (value->op() == TermOp::IfThenElse) {
    addTerm(value->operand(0));
    addStored(array, value->operand(1));
    addStored(array, value->operand(2));
  } else {
    uses.insert({array, Run::Use::All, /*isChange=*/true});
    addTerm(value);
  }
}

void UseFinder::addAction(const ProgramAction &action) {
  ProgramAction withoutStores = action;
  withoutStores.stores.clear();
  withoutStores.halves.clear();
  for (Term term : withoutStores.terms())
    addTerm(term);
  for (Term argument : action.arguments)
    addTerm(argument);
  for (const ProgramAction::Store &store : action.stores) {
    if (!store.index) {
      addStored(store.variable, store.value);
      continue;
    }
    uses.insert({store.variable, elementAt(store.index)});
    addTerm(store.index);
    addTerm(store.value);
  }
  for (const ProgramAction &half : action.halves)
    addAction(half);
}

void UseFinder::addChanges(const ConcreteState &after) {
  const std::vector<VariableId> bounded = system.bound ? variablesOf(system.bound) : std::vector<VariableId>();
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    if (state.values[id] == after.values[id])
      continue;
    std::vector<uint32_t> changed;
    for (uint32_t element = 0; element < after.values[id].elements.size(); ++element)
      if (state.values[id].elements[element] != after.values[id].elements[element])
        changed.push_back(element);
    // A step that changes several elements counts as writing the whole array, because the trace may show all of it.
    uses.insert({id, changed.size() == 1 ? changed.front() : Run::Use::All, /*isChange=*/true});
    // The step also reads the variables of the model's `bound`, since another order of the steps could exceed that bound.
    if (is_contained(bounded, id))
      addTerm(system.bound);
  }
}

std::string threadOf(const Run::Step &step) {
  for (const Run::Statement &statement : step.statements)
    if (!statement.isInternal)
      return statement.component;
  return step.movers.empty() ? "" : step.movers.front();
}

/// Widens an access to the whole value that a trace shows. For example, accessing a part of a list, option or union counts as accessing all of it.
static Run::Use useOfShownValue(Run::Use use, const DeclaredVariables &declared) {
  const DeclaredVariable *variable = declared.find(use.object);
  if (!variable)
    return use;
  ArrayRef<uint32_t> scalars = variable->positions[find(variable->columns, use.object) - variable->columns.begin()];
  uint32_t element = scalars.size() == 1 ? 0 : use.element;
  if (element >= scalars.size())
    return {variable->columns.front(), Run::Use::All, use.isChange};
  VariableCell cell = variable->cellAt(scalars[element]);
  auto first = cell.type.isSet() ? scalars[element] : static_cast<uint32_t>(cell.offset);
  return {variable->columns.front(), first, use.isChange};
}

std::vector<Run::Use> UseFinder::result(const DeclaredVariables &declared) const {
  std::set<Run::Use> shown;
  for (Run::Use use : uses)
    shown.insert(useOfShownValue(use, declared));
  return {shown.begin(), shown.end()};
}

std::vector<std::vector<Run::Use>> usesOfSteps(const Run &run) {
  std::vector<std::vector<Run::Use>> all;
  if (!run.programs) {
    if (any_of(run.trace, [](const Run::Step &step) { return !step.uses.empty(); }))
      for (const Run::Step &step : run.trace)
        all.push_back(step.uses.empty() ? std::vector{Run::Use{.isChange = true}} : step.uses);
    return all;
  }
  const ProgramSystem &system = *run.programs;
  ConcreteState now = firstStateOf(run, system);
  if (now.values.size() != system.variables.size())
    return {};
  const DeclaredVariables declared(system);
  for (const Run::Step &step : run.trace) {
    UseFinder finder(system, now);
    std::optional<ConcreteState> after = step.omitted ? step.omitted->after
                                         : step.inPrograms.movers.empty()
                                             ? now
                                             : expectedToOptional(replayMove(system, now, step.inPrograms));
    if (!after)
      return {};
    for (auto mover : step.inPrograms.movers)
      finder.addAction(transitionAt(system, mover).action);
    finder.addChanges(*after);
    all.push_back(finder.result(declared));
    now = std::move(*after);
  }
  return all;
}

std::vector<VariableId> awaitedVariables(const Run &run) {
  std::vector<VariableId> awaited;
  for (auto [program, location] : zip(run.programs->components, run.stateAfterTrace.place))
    for (const ProgramTransition &transition : program.from(location))
      if (transition.action.guard)
        append_range(awaited, variablesOf(transition.action.guard));
  erase_if(awaited, [&](VariableId id) { return id >= run.initialValues.size(); });
  return awaited;
}

} // namespace tenon
