//===- SymbolicSystem.cpp - The programs of a premise as BDDs -------------===//

#include "SymbolicSystem.h"

#include "TermEncoder.h"
#include "WellFormed.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::rely {

static std::vector<ProgramVariable> withOnlyShortLengths(std::vector<ProgramVariable> variables, unsigned room) {
  for (ProgramVariable &variable : variables)
    if (room == 0 || capacityOfColumn(variable) <= room)
      variable.low = variable.high = std::nullopt;
  return room == 0 ? variables : withShortLists(std::move(variables), room);
}

SymbolicSystem::SymbolicSystem(const PremisePrograms &lowered, Context &context)
    : lowered(lowered), context(context), shortLengths(withOnlyShortLengths(programs.variables, context.cells.room)),
      knownCells(lowered.roles.size()) {
  std::vector<Bdd> forms;
  for (auto [id, variable, role] : enumerate(programs.variables, lowered.roles)) {
    if (role == VariableRole::Absent)
      continue;
    if (variable.low)
      context.requireBitsFor(std::max(-variable.low->numerator, variable.high->numerator));
    append_range(role == VariableRole::Shared ? shared : own, cellsOf(id));
    if (role == VariableRole::Argument)
      append_range(arguments, cellsOf(id));
    if (role != VariableRole::Shared || !variable.written)
      continue;
    if (variable.written->isMutex && variable.isShared)
      held[id] = mutexes.add(variable, context.cells);
    if (variable.written->column == 0)
      forms.push_back(wellFormednessOf(id));
  }
  append_range(own, mutexes.of(Holder::Programs));
  append_range(all, concat<const Cell *const>(shared, own, mutexes.of(Holder::Subject)));
  wellFormed = allOf(std::move(forms)) & allInRange(shared, After);
  requireRangesAtStart();
  context.requireAllValuesOf(arguments);
}

Bdd SymbolicSystem::wellFormednessOf(VariableId first) const {
  DataType type = programs.variables[first].written->type;
  std::vector<const Word *> scalars(type.scalarCount());
  std::vector<Words> columns(type.columns().size());
  for (auto [column, words, positions] : enumerate(columns, scalarsByColumn(type))) {
    words = wordsOf(first + column, After);
    for (auto [element, position] : enumerate(positions))
      if (lowered.roles[first + column] == VariableRole::Fixed || words.listedElements.contains(element))
        scalars[position] = &words[element];
  }
  return isWellFormed(type, scalars);
}

void SymbolicSystem::requireRange(VariableId id) const {
  if (const ProgramVariable &variable = programs.variables[id]; !variable.initial && lacksRange(variable))
    context.decline("'" + variable.name + "' starts with any integer; give it a range or an initializer");
}

void SymbolicSystem::requireRangesAtStart() const {
  Place start = initialPlace(programs);
  for (auto [id, variable, role] : enumerate(programs.variables, lowered.roles))
    if (!variable.initial && role != VariableRole::Absent && isLive(id, start))
      requireRange(id);
}

bool SymbolicSystem::isLive(VariableId id, const Place &place) const {
  uint32_t owner = programs.variables[id].component;
  auto [entry, isNew] = live.try_emplace(owner);
  if (isNew)
    entry->second = liveVariables(programs, owner);
  return place[owner] != ErrorLocation && entry->second[place[owner]][id];
}

Bdd SymbolicSystem::isCleared(VariableId id, Row row) const {
  if (auto known = clearedConditions.find({id, row}); known != clearedConditions.end())
    return known->second;
  TermContext &terms = *programs.terms;
  const ProgramVariable &variable = programs.variables[id];
  TermEncoder words(terms, context, [&](VariableId) { return wordsOf(id, row); });
  return clearedConditions[{id, row}] =
             words.truthOf(terms.equal(terms.variable(id, variable.sort), constantOf(terms, leastValue(variable))));
}

CellList SymbolicSystem::cellsOf(VariableId id) const {
  if (knownCells[id].empty() && lowered.roles[id] != VariableRole::Fixed)
    knownCells[id] = context.cells.of(programs.variables[id]);
  return knownCells[id];
}

Words SymbolicSystem::wordsOf(VariableId id, Row row) const {
  if (lowered.roles[id] == VariableRole::Fixed)
    return TermEncoder(*programs.terms, context, {}).of(programs.variables[id].initial);
  return wordsIn(cellsOf(id), row);
}

Bdd SymbolicSystem::stepsOf(Term condition, const std::map<VariableId, CellList> &after) const {
  auto ofVariable = [&](VariableId id) {
    if (auto other = after.find(id); other != after.end())
      return wordsIn(other->second, After);
    size_t count = programs.variables.size(), row = id / count;
    requireRange(id % count);
    return row < 2 ? wordsOf(id % count, row == 0 ? After : Before)
                   : wordsIn(held.at(id % count), row == 2 ? After : Before);
  };
  return TermEncoder(*programs.terms, context, ofVariable).truthOf(condition);
}

Bdd SymbolicSystem::statesOf(Term condition) const {
  return stepsOf(condition).movedToRow(Before);
}

Bdd SymbolicSystem::initialValueOf(VariableId id) const {
  const ProgramVariable &variable = programs.variables[id];
  if (binary_search(lowered.locals, id) && !isLive(id, initialPlace(programs)))
    return isCleared(id, Before);
  if (!variable.initial) {
    context.requireAllValuesOf(cellsOf(id));
    return allInRange(cellsOf(id), Before);
  }
  TermContext &terms = *programs.terms;
  Bdd values = statesOf(terms.equal(terms.variable(id, variable.sort), variable.initial));
  if (CellList cells = cellsOf(id);
      isAnyShortened(cells) && !values.andExists(bitsOf(cells, Before), allInRange(cells, Before)).isTrue()) {
    context.needsMoreRoom = true;
    context.decline("'" + variable.name + "' starts with more members than there is room for");
  }
  if (values.isFalse())
    context.decline("'" + variable.name + "' starts with a large number; give it a range");
  return values;
}

Bdd SymbolicSystem::initialValuesOf(VariableRole role) const {
  std::vector<Bdd> parts;
  for (VariableId id = 0; id < lowered.roles.size(); ++id)
    if (lowered.roles[id] == role)
      parts.push_back(initialValueOf(id));
  return allOf(std::move(parts));
}

/// Returns the type of a step's input, narrowed by guards such as `i <= length - 1` under the encoded list lengths. So an index into a list needs bits only for the encoded slots.
static ProgramVariable typeWithinRoom(const StepInput &input, Term guard, ArrayRef<ProgramVariable> shortLengths) {
  ProgramVariable type = input.type();
  if (!type.high)
    return type;
  auto isInput = [](VariableId id) { return id >= FirstInput; };
  for (Term test : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard)) {
    if (test->op() != TermOp::LessEqual || test->operand(0) != input.name || !test->operand(1)->hasVariables() ||
        any_of(variablesOf(test->operand(1)), isInput))
      continue;
    if (std::optional<Rational> most = boundsOf(test->operand(1), shortLengths).high)
      type.high = std::clamp(*most, *type.low, *type.high);
  }
  return type;
}

/// Returns the BDD encoding of a step's input. The encoded range suffices for an `int` from another thread, because a larger value is an overflow in the sender's own premise.
CellList SymbolicSystem::cellsOfInput(const SystemStep &step, size_t position) {
  ProgramVariable type = typeWithinRoom(step.inputs[position], step.guard, shortLengths);
  type.name = "input " + std::to_string(position);
  size_t choices = 0;
  for (auto mover : step.movers)
    choices += transitionAt(programs, mover).action.choices.size();
  if (lacksRange(type) && (lowered.isClosed || position + choices >= step.inputs.size()))
    context.decline("`" + describeStep(programs, step) + "` takes any integer; give it a range");
  receivesAnyInt |= lacksRange(type);
  return context.cells.of(type);
}

/// Returns the condition that a new `value` leaves the padding in each list slot of `variable` that is not encoded.
static Bdd keepsSparePlaces(const Words &value, const Words &variable, uint64_t length) {
  std::vector<Bdd> parts;
  for (const auto &[position, word] : value.listedElements)
    if (!variable.listedElements.contains(position))
      parts.push_back(word.equals(variable.defaultValue));
  if (parts.size() + variable.listedElements.size() < length)
    parts.push_back(value.defaultValue.equals(variable.defaultValue));
  return allOf(std::move(parts));
}

/// Returns the value of a variable before a step. The bits of a list length can represent values above the encoded maximum, which no state has. These are read as 0, so that the step need not be computed for them.
static Words wordsWithinRoom(ArrayRef<const Cell *> cells) {
  Words words = wordsIn(cells, Before);
  for (const Cell *cell : cells)
    if (const Word &length = cell->value[Before]; cell->isShortened && cell->position != Cell::SparePlaces)
      words.listedElements[cell->position] = length.selectIf(cell->admits(length));
  return words;
}

Move SymbolicSystem::moveOf(const SystemStep &step) {
  Move move;
  move.step = step;
  move.fails = isViolation(programs, step.target);
  CellList inputs, changed;
  for (size_t position = 0; position < step.inputs.size(); ++position)
    append_range(inputs, move.inputs.emplace_back(cellsOfInput(step, position)));
  auto ofVariable = [&](VariableId id) {
    if (id >= FirstInput)
      return wordsIn(move.inputs[id - FirstInput], Before);
    return isAnyShortened(cellsOf(id)) ? wordsWithinRoom(cellsOf(id)) : wordsOf(id, Before);
  };
  TermEncoder words(*programs.terms, context, ofVariable, shortLengths);
  Bdd enabled = words.truthOf(step.guard) & allInRange(inputs, Before), inputBits = bitsOf(inputs, Before);
  std::vector<Bdd> effects;
  Bdd outgrows;
  std::vector<VariableId> dead;
  copy_if(lowered.locals, std::back_inserter(dead), [&](VariableId id) { return !isLive(id, step.target); });
  for (VariableId id : dead) {
    append_range(changed, cellsOf(id));
    effects.push_back(isCleared(id, After));
  }
  for (const SystemStep::Update &update : step.updates) {
    if (binary_search(dead, update.variable))
      continue;
    Term before = programs.terms->variable(update.variable, update.value->sort());
    if (lowered.roles[update.variable] == VariableRole::Fixed)
      enabled &= words.truthOf(programs.terms->equal(update.value, before));
    Bdd overflow;
    for (const Cell *cell : cellsOf(update.variable)) {
      if (cell->position == Cell::SparePlaces) {
        outgrows |= enabled.without(keepsSparePlaces(words.of(update.value), words.of(before), before->sort().length));
        continue;
      }
      const Word &value = words.of(update.value)[cell->position];
      if (value == cell->value[Before])
        continue;
      changed.push_back(cell);
      effects.push_back(cell->value[After].equals(value));
      (cell->isShortened ? outgrows : overflow) |= enabled.without(cell->admits(value));
    }
    const ProgramVariable &variable = programs.variables[update.variable];
    move.overflows[variable.isScratch ? shortSourceText(variable.range) : variable.name] |=
        overflow.andExists(inputBits);
  }
  for (Term value : lowered.passesInts && !move.fails ? ArrayRef(step.message) : ArrayRef<Term>())
    for (int64_t i : seq(std::max<int64_t>(value->sort().length, 1)))
      move.overflows[describeStep(programs, step)] |=
          enabled.andExists(inputBits, ~context.cells.of({}).front()->admits(words.of(value)[i]));
  written.insert(changed.begin(), changed.end());
  for (Holder holder : {Holder::Subject, Holder::Programs}) {
    append_range(changed, mutexes.of(holder));
    effects.push_back(mutexes.tracksHeldMutexes(holder));
  }
  move.overflowsList = outgrows.andExists(inputBits);
  move.withInputs = enabled.without(outgrows) & allOf(std::move(effects)) & allUnchanged(cellsWithout(all, changed));
  move.relation = move.withInputs.andExists(inputBits);
  for (auto mover : step.movers)
    if (auto changes = lowered.threadChanges.find(mover); changes != lowered.threadChanges.end()) {
      append_range(move.threads.started, changes->second.started);
      append_range(move.threads.joined, changes->second.joined);
    }
  return move;
}

ArrayRef<Move> SymbolicSystem::movesFrom(const Place &place) {
  auto [entry, isNew] = moves.try_emplace(place);
  if (!isNew)
    return entry->second;
  auto isOfCopy = [&](auto mover) {
    return mover.first < lowered.copyOfLeaf.size() && lowered.copyOfLeaf[mover.first];
  };
  for (const SystemStep &step : stepsFrom(programs, place))
    if (!step.updates.empty() || step.target != place || !all_of(step.movers, isOfCopy))
      entry->second.push_back(moveOf(step));
  return entry->second;
}

std::vector<DataValue> SymbolicSystem::valuesIn(const Bdd &step, Row row) const {
  std::vector<DataValue> values;
  for (auto [id, variable] : enumerate(programs.variables)) {
    DataValue &value = values.emplace_back(leastValue(variable));
    if (lowered.roles[id] == VariableRole::Absent)
      continue;
    Words words = wordsOf(id, row);
    for (auto [position, element] : enumerate(value.elements.edit()))
      element = words[position].least(step);
  }
  return values;
}

} // namespace tenon::rely
