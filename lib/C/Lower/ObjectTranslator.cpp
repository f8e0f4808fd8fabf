//===- ObjectTranslator.cpp - Storing C objects in IR variables -----------===//

#include "ObjectTranslator.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

namespace tenon::seq::lowering {

static std::string nameOf(const Object &object) {
  return object.variable ? object.variable->name : "heap";
}

static std::vector<Rational> singleInitialValue(int64_t value) {
  return {Rational(Integer(value))};
}

Object ObjectTranslator::makeObject(int64_t id, const Variable *variable, TypeId layout) const {
  Object object;
  object.address = pointerTo(id);
  object.variable = variable;
  object.layout = layout;
  object.isStatic = id <= std::ssize(program.variables) || (variable && variable->isThreadLocal);
  if (variable)
    object.maxScalarCount = std::max<int64_t>(variable->sizeInCells(), 1);
  object.liveScalarCount.name = "length(" + nameOf(object) + ")";
  object.liveScalarCount.initial = singleInitialValue(object.isStatic && variable ? variable->sizeInCells() : -1);
  object.initializedPrefixLength.name = "filled(" + nameOf(object) + ")";
  if (object.isStatic)
    object.initializedPrefixLength.initial = singleInitialValue(MaxObjectCells);
  else
    object.recreatingLoops = slots.enclosingLoops;
  return object;
}

Object &ObjectTranslator::objectWithNumber(int64_t id) {
  if (auto known = facts.objects.find(id); known != facts.objects.end())
    return known->second;
  const Variable &variable = program.variables[static_cast<VarId>(id - 1)];
  return facts.objects[id] = makeObject(id, &variable, variable.aggregateType);
}

Object &ObjectTranslator::localOrHeapObject(CallingContext context, VarId variable, TypeId layout) {
  int64_t id = std::ssize(program.variables) + std::ssize(facts.objectNumbers) + 1;
  auto [entry, isNew] = facts.objectNumbers.try_emplace({context, variable}, id);
  if (isNew)
    facts.objects[id] = makeObject(id, variable == None ? nullptr : &program.variables[variable], layout);
  return objectWithNumber(entry->second);
}

Object &ObjectTranslator::localObject(CallingContext context, VarId variable) {
  return localOrHeapObject(context, variable, program.variables[variable].aggregateType);
}

Object &ObjectTranslator::heapObject(CallingContext context, TypeId layout) {
  return localOrHeapObject(context, None, layout);
}

ScalarType ObjectTranslator::typeAt(const Object &object, int64_t cell) const {
  return object.layout == None ? object.variable->type : program.cellType(object.layout, cell);
}

const ObjectType *ObjectTranslator::structElementTypeOf(const Object &object) const {
  const ObjectType *inner =
      object.layout == None ? nullptr : &program.types[program.innermostElementType(object.layout)];
  return inner && inner->kind == ObjectType::Kind::Struct ? inner : nullptr;
}

/// Creates the slots for an object's scalar element number `cell`, or array slots for all elements if `cell` is empty.
Object::StorageSlots ObjectTranslator::makeStorageSlots(const Object &object, std::optional<int64_t> cell) const {
  const Variable *variable = object.variable;
  Slot value{nameOf(object)};
  if (cell)
    value.name = variable ? program.cellName(*variable, *cell) : value.name + "[" + std::to_string(*cell) + "]";
  if (variable && variable->function != None)
    value.functionName = program.functions[variable->function].name;
  Slot isSet{"initialized(" + value.name + ")", {}, DataType::boolean()};
  if (!variable || !object.isStatic)
    return {value, isSet};
  isSet.initial = singleInitialValue(1);
  std::vector<Rational> &initial = value.initial.emplace();
  int64_t given = std::ssize(variable->initialValues);
  for (int64_t i = cell.value_or(0); i < (cell ? *cell + 1 : given); ++i) {
    int64_t bits = i < given ? variable->initialValues[static_cast<size_t>(i)] : 0;
    initial.emplace_back(integers.constant(typeAt(object, i), bits)->constantInteger());
    if (typeAt(object, i).isPointer() && objectOf(bits) > 0 && objectOf(bits) <= std::ssize(program.variables))
      value.pointsTo.insert(objectOf(bits));
  }
  return {value, isSet};
}

Object::StorageSlots &ObjectTranslator::arrayContentsOf(Object &object) {
  facts.recordFact(object.isIndexed);
  if (!object.arrayContents)
    object.arrayContents = makeStorageSlots(object, std::nullopt);
  for (Slot *slot : {&object.arrayContents->value, &object.arrayContents->isInitialized})
    if (slot->type.size() != object.maxScalarCount)
      slot->type = DataType::array(slot->type.innermostElement(), static_cast<uint32_t>(object.maxScalarCount));
  return *object.arrayContents;
}

std::pair<Object::StorageSlots &, ExprRef> ObjectTranslator::storageOfScalar(Object &object, const ExprRef &cell) {
  std::optional<int64_t> known = object.maxScalarCount == 1 ? 0 : knownValueOf(cell);
  if (!known || object.isIndexed)
    return {arrayContentsOf(object), cell};
  if (!object.slotsOfScalar.contains(*known)) {
    object.slotsOfScalar[*known] = makeStorageSlots(object, known);
    facts.hasChanged = true;
  }
  return {object.slotsOfScalar[*known], nullptr};
}

void ObjectTranslator::create(Object &object, const ExprRef &count) {
  if (int64_t most = std::min(knownValueOf(count).value_or(MaxObjectCells), MaxObjectCells);
      most > object.maxScalarCount) {
    object.maxScalarCount = most;
    facts.hasChanged = true;
  }
  writer.beginAccess();
  if (!object.variable || object.variable->isObject())
    slots.write(object.liveScalarCount, count);
  if (object.isIndexed) {
    slots.write(object.initializedPrefixLength, number(0));
    return slots.write(arrayContentsOf(object).isInitialized, ir::boolLiteral(false));
  }
  for (auto &[cell, contents] : object.slotsOfScalar)
    slots.write(contents.isInitialized, ir::boolLiteral(false));
}

void ObjectTranslator::destroy(Object &object) {
  writer.beginAccess();
  slots.write(object.liveScalarCount, number(-1));
}

ScalarContent ObjectTranslator::readScalar(Object &object, const ExprRef &cell) {
  auto [contents, index] = storageOfScalar(object, cell);
  Value value{slots.read(contents.value, index), contents.value.pointsTo};
  if (!index)
    return {value, slots.read(contents.isInitialized)};
  ExprRef initializedPrefix = slots.read(object.initializedPrefixLength);
  if (knownValueOf(initializedPrefix) >= object.maxScalarCount)
    return {value};
  if (!isInitializedInOrder(object))
    return {value, orOf(isLess(index, initializedPrefix), slots.read(contents.isInitialized, index))};
  writer.checkOptimistically(isLess(index, initializedPrefix));
  return {value};
}

void ObjectTranslator::markInitialized(Object &object, const ExprRef &index, const ExprRef &isSet) {
  ExprRef initializedPrefix = slots.read(object.initializedPrefixLength);
  writer.check(orOf(isSet, isAtMost(initializedPrefix, index)));
  if (knownValueOf(initializedPrefix) >= object.maxScalarCount)
    return;
  if (!isInitializedInOrder(object))
    return slots.write(arrayContentsOf(object).isInitialized, isSet, index);
  PathSet others = writer.branch(andOf(isSet, isEqual(index, initializedPrefix)));
  slots.write(object.initializedPrefixLength, sumOf(initializedPrefix, number(1)));
  writer.flow.join(std::move(others));
}

/// Adds objects to the points-to set of a slot of `holder`. If a target is created in a loop and `holder` outlives the
/// iteration, requests that the loop be unrolled. Otherwise the objects of all iterations would share the same slots.
void ObjectTranslator::addToPointsToSet(const Object &holder, Slot &slot, const PointsToSet &targets) {
  for (int64_t target : targets) {
    facts.recordFact(slot.pointsTo, target);
    for (Loop *loop : objectWithNumber(target).recreatingLoops)
      if (!llvm::is_contained(holder.recreatingLoops, loop))
        facts.recordFact(facts.loopsToUnroll, loop->statement);
  }
}

void ObjectTranslator::writeScalar(Object &object, const ExprRef &cell, const ScalarContent &held) {
  if (!writer.isCurrentPointReachable())
    return;
  auto [contents, index] = storageOfScalar(object, cell);
  addToPointsToSet(object, contents.value, held.value.pointsTo);
  if (index)
    markInitialized(object, index, held.isInitialized);
  else
    slots.write(contents.isInitialized, held.isInitialized);
  slots.write(contents.value, held.value.expr, index);
}

void ObjectTranslator::fill(Object &object, const ExprRef &value) {
  if (object.isIndexed) {
    slots.write(object.initializedPrefixLength, number(MaxObjectCells));
    return slots.write(arrayContentsOf(object).value, value);
  }
  for (const auto &[cell, contents] : object.slotsOfScalar)
    writeScalar(object, number(cell), {{value}});
}

void ObjectTranslator::makeArbitrary(Object &object, InputId input) {
  auto cells = llvm::seq<int64_t>(0, object.maxScalarCount);
  bool hasPointers = llvm::any_of(cells, [&](int64_t cell) { return typeAt(object, cell).isPointer(); });
  if (object.maxScalarCount > tuning::MaxCInputScalarsBeforeArray && object.recreatingLoops.empty() && !hasPointers) {
    Slot &row = arrayContentsOf(object).value;
    facts.recordFact(row.startsArbitrary);
    slots.write(object.initializedPrefixLength, number(MaxObjectCells));
    writer.receiveInput({input, typeAt(object, 0), slots.variableOf(row)});
    return;
  }
  if (object.maxScalarCount > tuning::MaxSeparateCInputScalars)
    return writer.abandonTranslation("the long array without initial values");
  if (object.isIndexed)
    fill(object, number(0));
  for (int64_t cell : cells) {
    ExprRef value = integers.readInput(input, typeAt(object, cell));
    writeScalar(object, number(cell), {{typeAt(object, cell).isPointer() ? number(0) : value}});
  }
}

} // namespace tenon::seq::lowering
