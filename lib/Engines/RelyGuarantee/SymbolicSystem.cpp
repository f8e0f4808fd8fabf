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

static std::vector<ProgramVariable> keepOnlyTruncatedLengthRanges(std::vector<ProgramVariable> variables,
                                                                  unsigned room) {
  for (ProgramVariable &variable : variables)
    if (room == 0 || capacityOfLengthVariable(variable) <= room)
      variable.low = variable.high = std::nullopt;
  return room == 0 ? variables : withShortLists(std::move(variables), room);
}

SymbolicSystem::SymbolicSystem(const PremisePrograms &lowered, Context &context)
    : loweredSubject(lowered), context(context),
      truncatedLengthRanges(keepOnlyTruncatedLengthRanges(programs.variables, context.encoding.maxListLength)),
      scalarCache(lowered.variableRoles.size()) {
  std::vector<Bdd> forms;
  for (auto [id, variable, role] : enumerate(programs.variables, lowered.variableRoles)) {
    if (role == VariableRole::Absent)
      continue;
    if (variable.low)
      context.requireBitsFor(std::max(-variable.low->numerator, variable.high->numerator));
    append_range(role == VariableRole::Shared ? sharedScalars : privateScalars, scalarsOf(id));
    if (role == VariableRole::Argument)
      append_range(argumentScalars, scalarsOf(id));
    if (role != VariableRole::Shared || !variable.sourcePath)
      continue;
    if (variable.sourcePath->isMutex && variable.isShared)
      heldFlagsOfMutex[id] = mutexes.addMutex(variable, context.encoding);
    if (variable.sourcePath->columnIndex == 0)
      forms.push_back(wellFormednessOf(id));
  }
  append_range(privateScalars, mutexes.heldFlagsOf(MutexHolder::ConcreteParts));
  append_range(allScalars, concat<const BddScalar *const>(sharedScalars, privateScalars,
                                                          mutexes.heldFlagsOf(MutexHolder::Subject)));
  sharedValuesWellFormed = conjunctionOf(std::move(forms)) & allInRange(sharedScalars, After);
  requireRangesAtStart();
  context.requireAllValuesOf(argumentScalars);
}

Bdd SymbolicSystem::wellFormednessOf(VariableId first) const {
  DataType type = programs.variables[first].sourcePath->variableType;
  std::vector<const Word *> scalars(type.scalarCount());
  std::vector<SymbolicValue> columns(type.columns().size());
  for (auto [column, words, positions] : enumerate(columns, scalarsByColumn(type))) {
    words = symbolicValueOfVariable(first + column, After);
    for (auto [element, position] : enumerate(positions))
      if (loweredSubject.variableRoles[first + column] == VariableRole::Fixed || words.listedElements.contains(element))
        scalars[position] = &words[element];
  }
  return isWellFormed(type, scalars);
}

void SymbolicSystem::requireRange(VariableId id) const {
  if (const ProgramVariable &variable = programs.variables[id]; !variable.initial && isUnboundedInt(variable))
    context.decline("'" + variable.name + "' starts with any integer; give it a range or an initializer");
}

void SymbolicSystem::requireRangesAtStart() const {
  Place start = initialPlace(programs);
  for (auto [id, variable, role] : enumerate(programs.variables, loweredSubject.variableRoles))
    if (!variable.initial && role != VariableRole::Absent && isLive(id, start))
      requireRange(id);
}

bool SymbolicSystem::isLive(VariableId id, const Place &place) const {
  uint32_t owner = programs.variables[id].component;
  auto [entry, isNew] = livenessByProgram.try_emplace(owner);
  if (isNew)
    entry->second = liveVariables(programs, owner);
  return place[owner] != ErrorLocation && entry->second[place[owner]][id];
}

Bdd SymbolicSystem::hasLeastValue(VariableId id, TimeFrame frame) const {
  if (auto known = leastValueCache.find({id, frame}); known != leastValueCache.end())
    return known->second;
  TermContext &terms = *programs.terms;
  const ProgramVariable &variable = programs.variables[id];
  TermEncoder words(terms, context, [&](VariableId) { return symbolicValueOfVariable(id, frame); });
  return leastValueCache[{id, frame}] = words.encodeCondition(
             terms.equal(terms.variable(id, variable.sort), constantOf(terms, valueNearestZero(variable))));
}

BddScalarList SymbolicSystem::scalarsOf(VariableId id) const {
  if (scalarCache[id].empty() && loweredSubject.variableRoles[id] != VariableRole::Fixed)
    scalarCache[id] = context.encoding.scalarsOf(programs.variables[id]);
  return scalarCache[id];
}

SymbolicValue SymbolicSystem::symbolicValueOfVariable(VariableId id, TimeFrame frame) const {
  if (loweredSubject.variableRoles[id] == VariableRole::Fixed)
    return TermEncoder(*programs.terms, context, {}).encode(programs.variables[id].initial);
  return symbolicValueOf(scalarsOf(id), frame);
}

Bdd SymbolicSystem::stepsSatisfying(Term condition, const std::map<VariableId, BddScalarList> &after) const {
  auto ofVariable = [&](VariableId id) {
    if (auto other = after.find(id); other != after.end())
      return symbolicValueOf(other->second, After);
    size_t count = programs.variables.size(), frame = id / count;
    requireRange(id % count);
    return frame < 2 ? symbolicValueOfVariable(id % count, frame == 0 ? After : Before)
                     : symbolicValueOf(heldFlagsOfMutex.at(id % count), frame == 2 ? After : Before);
  };
  return TermEncoder(*programs.terms, context, ofVariable).encodeCondition(condition);
}

Bdd SymbolicSystem::statesSatisfying(Term condition) const {
  return stepsSatisfying(condition).movedToFrame(Before);
}

Bdd SymbolicSystem::initialValueOf(VariableId id) const {
  const ProgramVariable &variable = programs.variables[id];
  if (binary_search(loweredSubject.unobservableLocals, id) && !isLive(id, initialPlace(programs)))
    return hasLeastValue(id, Before);
  if (!variable.initial) {
    context.requireAllValuesOf(scalarsOf(id));
    return allInRange(scalarsOf(id), Before);
  }
  TermContext &terms = *programs.terms;
  Bdd values = statesSatisfying(terms.equal(terms.variable(id, variable.sort), variable.initial));
  if (BddScalarList scalars = scalarsOf(id);
      isAnyTruncated(scalars) && !values.andExists(bitCubeOf(scalars, Before), allInRange(scalars, Before)).isTrue()) {
    context.needsLongerLists = true;
    context.decline("'" + variable.name + "' starts with more members than there is room for");
  }
  if (values.isFalse())
    context.decline("'" + variable.name + "' starts with a large number; give it a range");
  return values;
}

Bdd SymbolicSystem::initialValuesOf(VariableRole role) const {
  std::vector<Bdd> parts;
  for (VariableId id = 0; id < loweredSubject.variableRoles.size(); ++id)
    if (loweredSubject.variableRoles[id] == role)
      parts.push_back(initialValueOf(id));
  return conjunctionOf(std::move(parts));
}

/// Returns the type of a step's input, narrowed by guards such as `i <= length - 1` under the encoded list lengths. So
/// an index into a list needs bits only for the encoded slots.
static ProgramVariable inputTypeForTruncatedLists(const StepInput &input, Term guard,
                                                  ArrayRef<ProgramVariable> shortLengths) {
  ProgramVariable type = input.asVariable();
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

/// Returns the BDD encoding of a step's input. The encoded range suffices for an `int` from another thread, because a
/// larger value is an overflow in the sender's own premise.
BddScalarList SymbolicSystem::scalarsOfInput(const SystemStep &step, size_t position) {
  ProgramVariable type = inputTypeForTruncatedLists(step.inputs[position], step.guard, truncatedLengthRanges);
  type.name = "input " + std::to_string(position);
  size_t choices = 0;
  for (auto mover : step.movers)
    choices += transitionAt(programs, mover).action.choices.size();
  if (isUnboundedInt(type) && (loweredSubject.isClosedSystem || position + choices >= step.inputs.size()))
    context.decline("`" + describeStep(programs, step) + "` takes any integer; give it a range");
  receivesUnboundedInt |= isUnboundedInt(type);
  return context.encoding.scalarsOf(type);
}

/// Returns the condition that a new `value` leaves the padding in each list slot of `variable` that is not encoded.
static Bdd preservesPadding(const SymbolicValue &value, const SymbolicValue &variable, uint64_t length) {
  std::vector<Bdd> parts;
  for (const auto &[position, word] : value.listedElements)
    if (!variable.listedElements.contains(position))
      parts.push_back(word.equals(variable.defaultValue));
  if (parts.size() + variable.listedElements.size() < length)
    parts.push_back(value.defaultValue.equals(variable.defaultValue));
  return conjunctionOf(std::move(parts));
}

/// Returns the value of a variable before a step. The bits of a list length can represent values above the encoded
/// maximum, which no state has. These are read as 0, so that the step need not be computed for them.
static SymbolicValue valueWithValidLengths(ArrayRef<const BddScalar *> scalars) {
  SymbolicValue words = symbolicValueOf(scalars, Before);
  for (const BddScalar *scalar : scalars)
    if (const Word &length = scalar->value[Before];
        scalar->isTruncated && scalar->elementIndex != BddScalar::PaddingIndex)
      words.listedElements[scalar->elementIndex] = length.selectIf(scalar->isInRange(length));
  return words;
}

SymbolicStep SymbolicSystem::encodeStep(const SystemStep &step) {
  SymbolicStep move;
  move.step = step;
  move.reachesError = isViolation(programs, step.target);
  BddScalarList inputs, changed;
  for (size_t position = 0; position < step.inputs.size(); ++position)
    append_range(inputs, move.inputScalars.emplace_back(scalarsOfInput(step, position)));
  auto ofVariable = [&](VariableId id) {
    if (id >= FirstInput)
      return symbolicValueOf(move.inputScalars[id - FirstInput], Before);
    return isAnyTruncated(scalarsOf(id)) ? valueWithValidLengths(scalarsOf(id)) : symbolicValueOfVariable(id, Before);
  };
  TermEncoder words(*programs.terms, context, ofVariable, truncatedLengthRanges);
  Bdd enabled = words.encodeCondition(step.guard) & allInRange(inputs, Before), inputBits = bitCubeOf(inputs, Before);
  std::vector<Bdd> effects;
  Bdd outgrows;
  std::vector<VariableId> dead;
  copy_if(loweredSubject.unobservableLocals, std::back_inserter(dead),
          [&](VariableId id) { return !isLive(id, step.target); });
  for (VariableId id : dead) {
    append_range(changed, scalarsOf(id));
    effects.push_back(hasLeastValue(id, After));
  }
  for (const SystemStep::Update &update : step.updates) {
    if (binary_search(dead, update.variable))
      continue;
    Term before = programs.terms->variable(update.variable, update.value->sort());
    if (loweredSubject.variableRoles[update.variable] == VariableRole::Fixed)
      enabled &= words.encodeCondition(programs.terms->equal(update.value, before));
    Bdd overflow;
    for (const BddScalar *scalar : scalarsOf(update.variable)) {
      if (scalar->elementIndex == BddScalar::PaddingIndex) {
        outgrows |=
            enabled.without(preservesPadding(words.encode(update.value), words.encode(before), before->sort().length));
        continue;
      }
      const Word &value = words.encode(update.value)[scalar->elementIndex];
      if (value == scalar->value[Before])
        continue;
      changed.push_back(scalar);
      effects.push_back(scalar->value[After].equals(value));
      (scalar->isTruncated ? outgrows : overflow) |= enabled.without(scalar->isInRange(value));
    }
    const ProgramVariable &variable = programs.variables[update.variable];
    move.overflowStatesByName[variable.isScratch ? shortSourceText(variable.range) : variable.name] |=
        overflow.andExists(inputBits);
  }
  for (Term value :
       loweredSubject.passesUnboundedInts && !move.reachesError ? ArrayRef(step.message) : ArrayRef<Term>())
    for (int64_t i : seq(std::max<int64_t>(value->sort().length, 1)))
      move.overflowStatesByName[describeStep(programs, step)] |=
          enabled.andExists(inputBits, ~context.encoding.scalarsOf({}).front()->isInRange(words.encode(value)[i]));
  writtenScalars.insert(changed.begin(), changed.end());
  for (MutexHolder holder : {MutexHolder::Subject, MutexHolder::ConcreteParts}) {
    append_range(changed, mutexes.heldFlagsOf(holder));
    effects.push_back(mutexes.updatesHeldFlags(holder));
  }
  move.listOverflowStates = outgrows.andExists(inputBits);
  move.relationWithInputs =
      enabled.without(outgrows) & conjunctionOf(std::move(effects)) & allUnchanged(scalarsWithout(allScalars, changed));
  move.relation = move.relationWithInputs.andExists(inputBits);
  for (auto mover : step.movers)
    if (auto changes = loweredSubject.threadChanges.find(mover); changes != loweredSubject.threadChanges.end()) {
      append_range(move.threadChanges.startedCopies, changes->second.startedCopies);
      append_range(move.threadChanges.joinedCopies, changes->second.joinedCopies);
    }
  return move;
}

ArrayRef<SymbolicStep> SymbolicSystem::symbolicStepsFrom(const Place &place) {
  auto [entry, isNew] = symbolicStepCache.try_emplace(place);
  if (!isNew)
    return entry->second;
  auto isOfCopy = [&](auto mover) {
    return mover.first < loweredSubject.copyOfLeaf.size() && loweredSubject.copyOfLeaf[mover.first];
  };
  for (const SystemStep &step : stepsFrom(programs, place))
    if (!step.updates.empty() || step.target != place || !all_of(step.movers, isOfCopy))
      entry->second.push_back(encodeStep(step));
  return entry->second;
}

std::vector<DataValue> SymbolicSystem::decodeValues(const Bdd &step, TimeFrame frame) const {
  std::vector<DataValue> values;
  for (auto [id, variable] : enumerate(programs.variables)) {
    DataValue &value = values.emplace_back(valueNearestZero(variable));
    if (loweredSubject.variableRoles[id] == VariableRole::Absent)
      continue;
    SymbolicValue words = symbolicValueOfVariable(id, frame);
    for (auto [position, element] : enumerate(value.elements.edit()))
      element = words[position].minValue(step);
  }
  return values;
}

} // namespace tenon::rely
