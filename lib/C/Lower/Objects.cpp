//===- Objects.cpp - Storing C objects in IR variables --------------------===//

#include "Objects.h"

#include "llvm/ADT/Sequence.h"

namespace tenon::seq::lowering {

static std::string nameOf(const Object &object) {
  return object.variable ? object.variable->name : "heap";
}

static std::vector<Rational> onlyValue(int64_t value) {
  return {Rational(Integer(value))};
}

Object Objects::describe(int64_t id, const Variable *variable, TypeId layout) const {
  Object object;
  object.address = pointerTo(id);
  object.variable = variable;
  object.layout = layout;
  object.isStatic = id <= std::ssize(program.variables) || (variable && variable->isThreadLocal);
  if (variable)
    object.capacity = std::max<int64_t>(variable->cells(), 1);
  object.extent.name = "length(" + nameOf(object) + ")";
  object.extent.initial = onlyValue(object.isStatic && variable ? variable->cells() : -1);
  object.initializedPrefix.name = "filled(" + nameOf(object) + ")";
  if (object.isStatic)
    object.initializedPrefix.initial = onlyValue(MostCells);
  else
    object.loops = slots.loops;
  return object;
}

Object &Objects::objectWithNumber(int64_t id) {
  if (auto known = facts.objects.find(id); known != facts.objects.end())
    return known->second;
  const Variable &variable = program.variables[static_cast<VarId>(id - 1)];
  return facts.objects[id] = describe(id, &variable, variable.layout);
}

Object &Objects::dynamicObject(Context context, VarId variable, TypeId layout) {
  int64_t id = std::ssize(program.variables) + std::ssize(facts.objectNumbers) + 1;
  auto [entry, isNew] = facts.objectNumbers.try_emplace({context, variable}, id);
  if (isNew)
    facts.objects[id] = describe(id, variable == None ? nullptr : &program.variables[variable], layout);
  return objectWithNumber(entry->second);
}

Object &Objects::local(Context context, VarId variable) {
  return dynamicObject(context, variable, program.variables[variable].layout);
}

Object &Objects::allocation(Context context, TypeId layout) {
  return dynamicObject(context, None, layout);
}

ScalarType Objects::typeAt(const Object &object, int64_t cell) const {
  return object.layout == None ? object.variable->type : program.cellType(object.layout, cell);
}

const ObjectType *Objects::structOf(const Object &object) const {
  const ObjectType *inner = object.layout == None ? nullptr : &program.types[program.innermost(object.layout)];
  return inner && inner->kind == ObjectType::Kind::Struct ? inner : nullptr;
}

/// Creates the slots for an object's scalar element number `cell`, or array slots for all elements if `cell` is empty.
Object::Contents Objects::contentsFor(const Object &object, std::optional<int64_t> cell) const {
  const Variable *variable = object.variable;
  Slot value{nameOf(object)};
  if (cell)
    value.name = variable ? program.cellName(*variable, *cell) : value.name + "[" + std::to_string(*cell) + "]";
  if (variable && variable->function != None)
    value.function = program.functions[variable->function].name;
  Slot isSet{"initialized(" + value.name + ")", {}, DataType::boolean()};
  if (!variable || !object.isStatic)
    return {value, isSet};
  isSet.initial = onlyValue(1);
  std::vector<Rational> &initial = value.initial.emplace();
  int64_t given = std::ssize(variable->initial);
  for (int64_t i = cell.value_or(0); i < (cell ? *cell + 1 : given); ++i) {
    int64_t bits = i < given ? variable->initial[static_cast<size_t>(i)] : 0;
    initial.emplace_back(integers.constant(typeAt(object, i), bits)->number());
    if (typeAt(object, i).isPointer() && objectOf(bits) > 0 && objectOf(bits) <= std::ssize(program.variables))
      value.targets.insert(objectOf(bits));
  }
  return {value, isSet};
}

Object::Contents &Objects::arrayContentsOf(Object &object) {
  facts.note(object.isIndexed);
  if (!object.row)
    object.row = contentsFor(object, std::nullopt);
  for (Slot *slot : {&object.row->value, &object.row->isSet})
    if (slot->type.size() != object.capacity)
      slot->type = DataType::array(slot->type.innermost(), static_cast<uint32_t>(object.capacity));
  return *object.row;
}

std::pair<Object::Contents &, ExprRef> Objects::locate(Object &object, const ExprRef &cell) {
  std::optional<int64_t> known = object.capacity == 1 ? 0 : knownValueOf(cell);
  if (!known || object.isIndexed)
    return {arrayContentsOf(object), cell};
  if (!object.cells.contains(*known)) {
    object.cells[*known] = contentsFor(object, known);
    facts.hasChanged = true;
  }
  return {object.cells[*known], nullptr};
}

void Objects::create(Object &object, const ExprRef &count) {
  if (int64_t most = std::min(knownValueOf(count).value_or(MostCells), MostCells); most > object.capacity) {
    object.capacity = most;
    facts.hasChanged = true;
  }
  writer.beginAccess();
  if (!object.variable || object.variable->isObject())
    slots.write(object.extent, count);
  if (object.isIndexed) {
    slots.write(object.initializedPrefix, number(0));
    return slots.write(arrayContentsOf(object).isSet, ir::truth(false));
  }
  for (auto &[cell, contents] : object.cells)
    slots.write(contents.isSet, ir::truth(false));
}

void Objects::destroy(Object &object) {
  writer.beginAccess();
  slots.write(object.extent, number(-1));
}

CellContent Objects::get(Object &object, const ExprRef &cell) {
  auto [contents, index] = locate(object, cell);
  Value value{slots.read(contents.value, index), contents.value.targets};
  if (!index)
    return {value, slots.read(contents.isSet)};
  ExprRef initializedPrefix = slots.read(object.initializedPrefix);
  if (knownValueOf(initializedPrefix) >= object.capacity)
    return {value};
  if (!isInitializedInOrder(object))
    return {value, orOf(isLess(index, initializedPrefix), slots.read(contents.isSet, index))};
  writer.checkOptimistically(isLess(index, initializedPrefix));
  return {value};
}

void Objects::markInitialized(Object &object, const ExprRef &index, const ExprRef &isSet) {
  ExprRef initializedPrefix = slots.read(object.initializedPrefix);
  writer.check(orOf(isSet, isAtMost(initializedPrefix, index)));
  if (knownValueOf(initializedPrefix) >= object.capacity)
    return;
  if (!isInitializedInOrder(object))
    return slots.write(arrayContentsOf(object).isSet, isSet, index);
  Flow others = writer.branch(andOf(isSet, isEqual(index, initializedPrefix)));
  slots.write(object.initializedPrefix, sumOf(initializedPrefix, number(1)));
  writer.flow.join(std::move(others));
}

/// Adds objects to the points-to set of a slot of `holder`. If a target is created in a loop and `holder` outlives the iteration, requests that the loop be unrolled. Otherwise the objects of all iterations would share the same slots.
void Objects::noteTargets(const Object &holder, Slot &slot, const Targets &targets) {
  for (int64_t target : targets) {
    facts.note(slot.targets, target);
    for (Loop *loop : objectWithNumber(target).loops)
      if (!llvm::is_contained(holder.loops, loop))
        facts.note(facts.unrolled, loop->statement);
  }
}

void Objects::put(Object &object, const ExprRef &cell, const CellContent &held) {
  if (!writer.isReached())
    return;
  auto [contents, index] = locate(object, cell);
  noteTargets(object, contents.value, held.value.targets);
  if (index)
    markInitialized(object, index, held.isSet);
  else
    slots.write(contents.isSet, held.isSet);
  slots.write(contents.value, held.value.expr, index);
}

void Objects::fill(Object &object, const ExprRef &value) {
  if (object.isIndexed) {
    slots.write(object.initializedPrefix, number(MostCells));
    return slots.write(arrayContentsOf(object).value, value);
  }
  for (const auto &[cell, contents] : object.cells)
    put(object, number(cell), {{value}});
}

void Objects::makeArbitrary(Object &object, InputId input) {
  constexpr int64_t FewCells = 4, MostSingleCells = 256;
  auto cells = llvm::seq<int64_t>(0, object.capacity);
  bool hasPointers = llvm::any_of(cells, [&](int64_t cell) { return typeAt(object, cell).isPointer(); });
  if (object.capacity > FewCells && object.loops.empty() && !hasPointers) {
    Slot &row = arrayContentsOf(object).value;
    facts.note(row.isArbitrary);
    slots.write(object.initializedPrefix, number(MostCells));
    writer.receive({input, typeAt(object, 0), slots.variableOf(row)});
    return;
  }
  if (object.capacity > MostSingleCells)
    return writer.abandonTranslation("the long array without initial values");
  if (object.isIndexed)
    fill(object, number(0));
  for (int64_t cell : cells) {
    ExprRef value = integers.input(input, typeAt(object, cell));
    put(object, number(cell), {{typeAt(object, cell).isPointer() ? number(0) : value}});
  }
}

} // namespace tenon::seq::lowering
