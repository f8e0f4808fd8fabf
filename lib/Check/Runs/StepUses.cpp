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
class StepAccessFinder {
public:
  StepAccessFinder(const ProgramSystem &system, const ConcreteState &state) : system(system), state(state) {}

  void addAction(const ProgramAction &action);
  void addChanges(const ConcreteState &after);
  std::vector<Run::MemoryAccess> result(const DeclaredVariables &declared) const;

private:
  uint32_t elementAt(Term index) const;
  void addReadsOfTerm(Term term, uint32_t element = Run::MemoryAccess::All);
  void addAccessesOfStore(VariableId array, Term value);

  const ProgramSystem &system;
  const ConcreteState &state;
  std::set<Run::MemoryAccess> accesses;
  DenseSet<std::pair<Term, uint32_t>> seenTerms;
  DenseSet<std::pair<VariableId, Term>> seenStores;
};

} // namespace

/// Evaluates an array index in the state before the step. Returns Run::MemoryAccess::All if that state does not
/// determine it.
uint32_t StepAccessFinder::elementAt(Term index) const {
  if (!index->freeIndices().empty() ||
      any_of(variablesOf(index), [&](VariableId id) { return id >= system.variables.size(); }))
    return Run::MemoryAccess::All;
  const DynamicAPInt value = valueIn(state, {}, index).scalar().numerator;
  if (value < 0)
    return Run::MemoryAccess::All;
  return static_cast<uint32_t>(static_cast<int64_t>(std::min(value, DynamicAPInt(Run::MemoryAccess::All))));
}

/// Records the reads of a term. If the term is an array, only `element` of it is read.
void StepAccessFinder::addReadsOfTerm(Term term, uint32_t element) {
  if (!seenTerms.insert({term, element}).second)
    return;
  if (term->op() == TermOp::Variable && term->variable() < FirstInput)
    accesses.insert({declaredVariable(term->variable()), element});
  for (auto [position, operand] : enumerate(term->operands())) {
    bool isSameArray = term->op() == TermOp::Store ? position == 0 : term->op() == TermOp::IfThenElse && position != 0;
    bool isIndexed = term->op() == TermOp::Select && position == 0;
    addReadsOfTerm(operand, isIndexed ? elementAt(term->operand(1)) : isSameArray ? element : Run::MemoryAccess::All);
  }
}

/// Records the accesses in the term for an array's new value. In `store(a, i, v)`, the old array `a` only supplies the
/// unchanged elements, so it does not count as read.
void StepAccessFinder::addAccessesOfStore(VariableId array, Term value) {
  if (!seenStores.insert({array, value}).second || (value->op() == TermOp::Variable && value->variable() == array))
    return;
  if (value->op() == TermOp::Store) {
    accesses.insert({array, elementAt(value->operand(1))});
    addAccessesOfStore(array, value->operand(0));
    addReadsOfTerm(value->operand(1));
    addReadsOfTerm(value->operand(2));
  } else if (value->op() == TermOp::IfThenElse) {
    addReadsOfTerm(value->operand(0));
    addAccessesOfStore(array, value->operand(1));
    addAccessesOfStore(array, value->operand(2));
  } else {
    accesses.insert({array, Run::MemoryAccess::All, /*isWrite=*/true});
    addReadsOfTerm(value);
  }
}

void StepAccessFinder::addAction(const ProgramAction &action) {
  ProgramAction withoutStores = action;
  withoutStores.stores.clear();
  withoutStores.halves.clear();
  for (Term term : withoutStores.terms())
    addReadsOfTerm(term);
  for (Term argument : action.arguments)
    addReadsOfTerm(argument);
  for (const ProgramAction::Store &store : action.stores) {
    if (!store.index) {
      addAccessesOfStore(store.variable, store.value);
      continue;
    }
    accesses.insert({store.variable, elementAt(store.index)});
    addReadsOfTerm(store.index);
    addReadsOfTerm(store.value);
  }
  for (const ProgramAction &half : action.halves)
    addAction(half);
}

void StepAccessFinder::addChanges(const ConcreteState &after) {
  const std::vector<VariableId> bounded = system.bound ? variablesOf(system.bound) : std::vector<VariableId>();
  for (VariableId id = 0; id < system.variables.size(); ++id) {
    if (state.values[id] == after.values[id])
      continue;
    std::vector<uint32_t> changed;
    for (uint32_t element = 0; element < after.values[id].elements.size(); ++element)
      if (state.values[id].elements[element] != after.values[id].elements[element])
        changed.push_back(element);
    // A step that changes several elements counts as writing the whole array, because the trace may show all of it.
    accesses.insert({id, changed.size() == 1 ? changed.front() : Run::MemoryAccess::All, /*isWrite=*/true});
    // The step also reads the variables of the model's `bound`, since another order of the steps could exceed that
    // bound.
    if (is_contained(bounded, id))
      addReadsOfTerm(system.bound);
  }
}

std::string threadOf(const Run::Step &step) {
  for (const Run::Statement &statement : step.statements)
    if (!statement.isInternal)
      return statement.component;
  return step.movers.empty() ? "" : step.movers.front();
}

/// Widens an access to the whole value that a trace shows. For example, accessing a part of a list, option or union
/// counts as accessing all of it.
static Run::MemoryAccess widenToShownValue(Run::MemoryAccess use, const DeclaredVariables &declared) {
  const DeclaredVariable *variable = declared.find(use.object);
  if (!variable)
    return use;
  ArrayRef<uint32_t> scalars =
      variable->scalarPositions[find(variable->columns, use.object) - variable->columns.begin()];
  uint32_t element = scalars.size() == 1 ? 0 : use.element;
  if (element >= scalars.size())
    return {variable->columns.front(), Run::MemoryAccess::All, use.isWrite};
  VariablePart cell = variable->partAt(scalars[element]);
  auto first = cell.type.isSet() ? scalars[element] : static_cast<uint32_t>(cell.offset);
  return {variable->columns.front(), first, use.isWrite};
}

std::vector<Run::MemoryAccess> StepAccessFinder::result(const DeclaredVariables &declared) const {
  std::set<Run::MemoryAccess> shown;
  for (Run::MemoryAccess use : accesses)
    shown.insert(widenToShownValue(use, declared));
  return {shown.begin(), shown.end()};
}

std::vector<std::vector<Run::MemoryAccess>> accessesOfSteps(const Run &run) {
  std::vector<std::vector<Run::MemoryAccess>> all;
  if (!run.programs) {
    if (any_of(run.trace, [](const Run::Step &step) { return !step.accesses.empty(); }))
      for (const Run::Step &step : run.trace)
        all.push_back(step.accesses.empty() ? std::vector{Run::MemoryAccess{.isWrite = true}} : step.accesses);
    return all;
  }
  const ProgramSystem &system = *run.programs;
  ConcreteState now = firstStateOf(run, system);
  if (now.values.size() != system.variables.size())
    return {};
  const DeclaredVariables declared(system);
  for (const Run::Step &step : run.trace) {
    StepAccessFinder finder(system, now);
    std::optional<ConcreteState> after = step.omittedSteps ? step.omittedSteps->stateAfter
                                         : step.programMove.movers.empty()
                                             ? now
                                             : expectedToOptional(replayMove(system, now, step.programMove));
    if (!after)
      return {};
    for (auto mover : step.programMove.movers)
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
    for (const ProgramTransition &transition : program.transitionsFrom(location))
      if (transition.action.guard)
        append_range(awaited, variablesOf(transition.action.guard));
  erase_if(awaited, [&](VariableId id) { return id >= run.initialValues.size(); });
  return awaited;
}

} // namespace tenon
