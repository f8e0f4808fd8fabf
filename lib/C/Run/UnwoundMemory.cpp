//===- UnwoundMemory.cpp - The memory model of the bounded model checker --===//

#include "UnwoundMemory.h"

#include "tenon/C/Read/Literals.h"

#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

namespace tenon::seq {

size_t TimedSlots::add(Term value) {
  currentValues.push_back(value);
  history.push_back({{0, value}});
  return currentValues.size() - 1;
}

void TimedSlots::set(size_t slot, Term value) {
  if (std::exchange(currentValues[slot], value) != value)
    history[slot].emplace_back(++time, value);
}

Term TimedSlots::valueAt(size_t slot, Time when) const {
  return std::prev(llvm::partition_point(history[slot], [&](const auto &entry) { return entry.first <= when; }))
      ->second;
}

//===----------------------------------------------------------------------===//
// Objects and pointers
//===----------------------------------------------------------------------===//

UnwoundMemory::UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots,
                             std::function<bool()> isOver)
    : program(program), scalars(scalars), terms(scalars.terms), slots(slots), isOverBudget(std::move(isOver)),
      objects(program.variables.size() + 1) {
  for (VarId id = 0; id < program.variables.size(); ++id)
    if (const Variable &variable = program.variables[id]; variable.function == None && variable.isObject())
      objects[id + 1] = {id, variable.aggregateType, intConstant(variable.sizeInCells()),
                         slots.add(addVersion({.kind = Write::Kind::InitialValues, .variable = id}))};
}

Term UnwoundMemory::createObject(VarId variable, TypeId type, Term count, bool isSet, Term isReached) {
  Term version =
      addVersion({.kind = isSet ? Write::Kind::InitialValues : Write::Kind::Uninitialized, .variable = variable});
  Object object{variable, type, count, 0, ++slots.time};
  if (variable == None || freeSlots.empty()) {
    object.versionSlot = slots.add(version);
  } else {
    object.versionSlot = freeSlots.back();
    freeSlots.pop_back();
    slots.set(object.versionSlot, version);
  }
  if (variable == None)
    slots.add(terms.boolean(true));
  else
    liveLocalObjects.push_back(objects.size());
  object.isFromRealloc = variable == None && std::exchange(isNextFromRealloc, false);
  object.creationCondition = isReached;
  objects.push_back(object);
  return scalars.constant(ScalarType::int64(), pointerTo(std::ssize(objects) - 1));
}

void UnwoundMemory::releaseLocalsSince(size_t mark) {
  for (; liveLocalObjects.size() > mark; liveLocalObjects.pop_back()) {
    objects[liveLocalObjects.back()].releaseTime = ++slots.time;
    freeSlots.push_back(objects[liveLocalObjects.back()].versionSlot);
  }
}

Term UnwoundMemory::free(Pointer pointer, Term guard) {
  std::vector<Term> cases;
  for (auto [object, condition] : liveTargetsOf(pointer, slots.time)) {
    if (object->variable != None)
      continue;
    cases.push_back(terms.andOf({condition, terms.equal(pointer.cellIndex, intConstant(0))}));
    slots.set(object->versionSlot + 1, terms.andOf({slots.currentValues[object->versionSlot + 1],
                                                    terms.notOf(terms.andOf({guard, cases.back()}))}));
  }
  return terms.orOf(cases);
}

UnwoundMemory::Pointer UnwoundMemory::splitPointer(Term pointer) {
  if (auto known = splitPointerCache.find(pointer); known != splitPointerCache.end())
    return known->second;
  if (pointer->op() == TermOp::IfThenElse) {
    Pointer a = splitPointer(pointer->operand(1)), b = splitPointer(pointer->operand(2));
    Term condition = pointer->operand(0);
    return splitPointerCache[pointer] = {terms.ifThenElse(condition, a.object, b.object),
                                         terms.ifThenElse(condition, a.cellIndex, b.cellIndex)};
  }
  ScalarType wide{64, false};
  Term unit = scalars.constant(wide, pointerTo(1));
  Term object = scalars.binary(Op::Divide, wide, terms.add(pointer, scalars.constant(wide, pointerTo(1) / 2)), unit);
  Term cell = program.usesUnboundedIntegers ? terms.subtract(pointer, terms.multiply(unit, object)) : pointer;
  return splitPointerCache[pointer] = {scalars.convert(object, wide, ScalarType::integer()),
                                       scalars.convert(cell, wide, ScalarType::integer())};
}

Term UnwoundMemory::joinPointer(Pointer pointer) {
  auto widened = [&](Term part) { return scalars.convert(part, ScalarType::integer(), ScalarType::int64()); };
  Term whole = terms.add(terms.multiply(scalars.constant(ScalarType::int64(), pointerTo(1)), widened(pointer.object)),
                         widened(pointer.cellIndex));
  splitPointerCache.try_emplace(whole, pointer);
  return whole;
}

/// Returns the objects that a pointer may refer to, whether or not they are live. Returns all objects if the pointer is
/// not a choice among constants, as when a mutant may change it.
llvm::SmallVector<size_t, 4> UnwoundMemory::possibleObjectsOf(Pointer pointer) const {
  llvm::SmallSetVector<Term, 4> choices;
  llvm::SmallSetVector<size_t, 4> numbers;
  choices.insert(pointer.object);
  for (size_t i = 0; i < choices.size(); ++i) {
    Term choice = choices[i];
    if (choice->op() == TermOp::IfThenElse)
      choices.insert(choice->operands().begin() + 1, choice->operands().end());
    else if (isConstant(choice))
      numbers.insert(static_cast<uint32_t>(ScalarTerms::numberOf(choice)));
    else
      for (size_t id = 0; id < objects.size(); ++id)
        numbers.insert(id);
  }
  numbers.remove_if([&](size_t id) { return id >= objects.size() || !objects[id].cellCount; });
  return numbers.takeVector();
}

llvm::SmallVector<UnwoundMemory::PointerTarget, 2> UnwoundMemory::liveTargetsOf(Pointer pointer, Time when) {
  llvm::SmallVector<PointerTarget, 2> result;
  for (size_t id : possibleObjectsOf(pointer)) {
    if (when < objects[id].creationTime || when >= objects[id].releaseTime)
      continue;
    Term condition = terms.equal(pointer.object, intConstant(static_cast<int64_t>(id)));
    if (objects[id].variable == None)
      condition = terms.andOf({condition, slots.valueAt(objects[id].versionSlot + 1, when)});
    result.push_back({&objects[id], condition});
  }
  return result;
}

Term UnwoundMemory::objectSizeInCells(Pointer pointer, Time when) {
  Term result = intConstant(-1);
  for (auto [object, condition] : liveTargetsOf(pointer, when))
    result = terms.ifThenElse(condition, object->cellCount, result);
  return result;
}

Term UnwoundMemory::isRangeInBounds(Term cell, Term count, Term extent) const {
  if (count == intConstant(1))
    return scalars.isBelow(cell, extent);
  Term end = terms.add(extent, intConstant(1));
  return terms.andOf({scalars.isBelow(cell, end), scalars.isBelow(count, terms.subtract(end, cell))});
}

Term UnwoundMemory::cellsHaveType(TypeId whole, Term cell, ScalarType type, Term count) const {
  const ObjectType &inner = program.types[program.innermostElementType(whole)];
  if (inner.kind != ObjectType::Kind::Struct)
    return terms.boolean(inner.scalar.hasSameRepresentation(type));
  cell = scalars.binary(Op::Remainder, {32, false}, cell, intConstant(inner.sizeInCells));
  std::vector<Term> cases;
  for (const ObjectType::Member &member : inner.members) {
    Term own = terms.subtract(cell, intConstant(member.cellOffset));
    cases.push_back(terms.andOf({isRangeInBounds(own, count, intConstant(program.types[member.type].sizeInCells)),
                                 cellsHaveType(member.type, own, type, count)}));
  }
  return terms.orOf(cases);
}

Term UnwoundMemory::cellsHaveType(const Object &object, Term cell, ScalarType type, Term count) const {
  return object.type == None ? terms.boolean(program.variables[object.variable].type.hasSameRepresentation(type))
                             : cellsHaveType(object.type, cell, type, count);
}

Term UnwoundMemory::isValidAccess(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite,
                                  Time when) {
  std::vector<Term> cases;
  for (auto [object, condition] : liveTargetsOf(pointer, when))
    if (!isWrite || object->variable == None || !program.variables[object->variable].isLiteral)
      cases.push_back(
          terms.andOf({condition, isRangeInBounds(pointer.cellIndex, count, object->cellCount),
                       type ? cellsHaveType(*object, pointer.cellIndex, *type, count) : terms.boolean(true)}));
  return terms.orOf(cases);
}

Term UnwoundMemory::containsArrayOf(TypeId whole, Term cell, TypeId wanted, Term count, bool isStep) const {
  const ObjectType &inner = program.types[program.innermostElementType(whole)];
  if (inner.kind != ObjectType::Kind::Struct)
    return terms.boolean(program.hasCompatibleLayout(whole, wanted));
  cell = scalars.binary(Op::Remainder, {32, false}, cell, intConstant(inner.sizeInCells));
  if (program.hasCompatibleLayout(whole, wanted))
    return terms.equal(cell, intConstant(0));
  std::vector<Term> cases;
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    Term own = terms.subtract(cell, intConstant(member.cellOffset));
    int64_t room = type.sizeInCells - (isStep && type.kind != ObjectType::Kind::Array);
    cases.push_back(terms.andOf(
        {isRangeInBounds(own, count, intConstant(room)), containsArrayOf(member.type, own, wanted, count, isStep)}));
  }
  return terms.orOf(cases);
}

bool UnwoundMemory::hasMembers(const Object &object) const {
  return object.type != None && !program.types[program.innermostElementType(object.type)].members.empty();
}

Term UnwoundMemory::leavesMember(Pointer pointer, TypeId element, Term count, Time when) {
  std::vector<Term> cases;
  for (auto [object, condition] : liveTargetsOf(pointer, when))
    if (hasMembers(*object) && !program.hasCompatibleLayout(object->type, element))
      cases.push_back(terms.andOf(
          {condition, terms.notOf(containsArrayOf(object->type, pointer.cellIndex, element, count, /*isStep=*/true))}));
  return terms.orOf(cases);
}

Term UnwoundMemory::isPastArrayEnd(TypeId whole, Term cell) const {
  const ObjectType &inner = program.types[program.innermostElementType(whole)];
  std::vector<Term> cases;
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    Term own = terms.subtract(scalars.binary(Op::Remainder, {32, false}, cell, intConstant(inner.sizeInCells)),
                              intConstant(member.cellOffset));
    cases.push_back(terms.andOf(
        {isRangeInBounds(own, intConstant(1), intConstant(type.sizeInCells)), isPastArrayEnd(member.type, own)}));
    if (type.kind == ObjectType::Kind::Array)
      cases.push_back(terms.equal(own, intConstant(type.sizeInCells)));
  }
  return terms.orOf(cases);
}

Term UnwoundMemory::isPastArrayEnd(Pointer pointer, Time when) {
  std::vector<Term> cases;
  for (auto [object, condition] : liveTargetsOf(pointer, when))
    if (hasMembers(*object))
      cases.push_back(terms.andOf({condition, isPastArrayEnd(object->type, pointer.cellIndex)}));
  return terms.orOf(cases);
}

Term UnwoundMemory::isArrayOf(Pointer pointer, TypeId element, Term count, Time when) {
  if (const ObjectType &inner = program.types[program.innermostElementType(element)];
      inner.kind != ObjectType::Kind::Struct)
    return isValidAccess(pointer, inner.scalar, count, /*isWrite=*/false, when);
  std::vector<Term> cases;
  for (auto [object, condition] : liveTargetsOf(pointer, when))
    if (object->type != None)
      cases.push_back(
          terms.andOf({condition, isRangeInBounds(pointer.cellIndex, count, object->cellCount),
                       containsArrayOf(object->type, pointer.cellIndex, element, count, /*isStep=*/false)}));
  return terms.orOf(cases);
}

Term UnwoundMemory::mayShareAddress(Pointer a, Pointer b, Time when) {
  auto hasObject = [&](Pointer pointer) { return scalars.compare(Op::Less, {}, intConstant(0), pointer.object); };
  Term areApart = terms.andOf({hasObject(a), hasObject(b), terms.notEqual(a.object, b.object)});
  if (areApart == terms.boolean(false))
    return areApart;
  // Objects that were live at the same time have different addresses.
  llvm::SmallVector<size_t, 4> all = possibleObjectsOf(a);
  llvm::append_range(all, possibleObjectsOf(b));
  auto liveAt = [&](Time time) {
    return terms.andOf({isValidAccess(a, std::nullopt, intConstant(1), /*isWrite=*/false, time),
                        isValidAccess(b, std::nullopt, intConstant(1), /*isWrite=*/false, time)});
  };
  std::vector<Term> together{liveAt(when)};
  auto mayBeDead = [&](size_t id) {
    const Object &object = objects[id];
    return object.creationTime <= when &&
           (object.releaseTime <= when ||
            (object.variable == None && slots.valueAt(object.versionSlot + 1, when) != terms.boolean(true)));
  };
  for (size_t id : llvm::any_of(all, mayBeDead) ? llvm::ArrayRef(all) : llvm::ArrayRef<size_t>())
    // Consider the time of this object's creation only in executions that create it, since the memory at that time
    // belongs to another path otherwise.
    if (const Object &object = objects[id];
        !object.isFromRealloc && object.creationCondition && object.creationTime < when)
      together.push_back(terms.andOf({object.creationCondition, liveAt(object.creationTime)}));
  std::vector<Term> cases{terms.notOf(terms.orOf(together))};
  for (auto [first, isFirst] : liveTargetsOf(a, when))
    for (auto [second, isSecond] : liveTargetsOf(b, when))
      if (first->variable != None && second->variable != None &&
          mayShareStorage(program.variables[first->variable], program.variables[second->variable]))
        cases.push_back(terms.andOf({isFirst, isSecond}));
  return terms.andOf({areApart, terms.orOf(cases)});
}

//===----------------------------------------------------------------------===//
// Writing
//===----------------------------------------------------------------------===//

Term UnwoundMemory::addVersion(Write write) {
  Term version = terms.integer(std::ssize(writes));
  if (write.kind == Write::Kind::Store && isConstant(write.firstCell)) {
    write.storeBatch = isConstant(write.previousVersion)
                           ? writes[static_cast<size_t>(ScalarTerms::numberOf(write.previousVersion))].storeBatch
                           : None;
    if (write.storeBatch == None || storeBatches[write.storeBatch].lastVersion != write.previousVersion) {
      write.storeBatch = static_cast<uint32_t>(storeBatches.size());
      storeBatches.emplace_back().previousVersion = write.previousVersion;
    }
    storeBatches[write.storeBatch].lastVersion = version;
    storeBatches[write.storeBatch].storesOfCell[write.firstCell].push_back(static_cast<uint32_t>(writes.size()));
  }
  writes.push_back(write);
  return version;
}

void UnwoundMemory::applyWrite(Pointer pointer, Write write, Term guard) {
  write.firstCell = pointer.cellIndex;
  for (auto [object, condition] : liveTargetsOf(pointer, slots.time)) {
    write.previousVersion = slots.currentValues[object->versionSlot];
    slots.set(object->versionSlot,
              terms.ifThenElse(terms.andOf({guard, condition}), addVersion(write), write.previousVersion));
  }
}

/// A store outside its object, or of the wrong type, is invisible to all reads.
void UnwoundMemory::store(Pointer pointer, ScalarType type, Term value, Term guard) {
  applyWrite(pointer, {.kind = Write::Kind::Store, .value = value, .type = type}, guard);
}

void UnwoundMemory::fill(Pointer pointer, Term byte, Term count, Term guard) {
  applyWrite(pointer, {.kind = Write::Kind::Fill, .cellCount = count, .value = byte}, guard);
}

void UnwoundMemory::copy(Pointer to, Pointer from, Term count, Term guard) {
  Term source = nullptr;
  for (auto [object, condition] : liveTargetsOf(from, slots.time))
    source = source ? terms.ifThenElse(condition, slots.currentValues[object->versionSlot], source)
                    : slots.currentValues[object->versionSlot];
  if (source)
    applyWrite(to, {.kind = Write::Kind::Copy, .cellCount = count, .value = from.cellIndex, .sourceVersion = source},
               guard);
}

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

UnwoundMemory::CellContent UnwoundMemory::ifThenElse(Term condition, CellContent a, CellContent b) const {
  return {terms.ifThenElse(condition, a.value, b.value), terms.ifThenElse(condition, a.isInitialized, b.isInitialized)};
}

UnwoundMemory::CellContent UnwoundMemory::read(Pointer pointer, ScalarType type, Time when) {
  CellContent result{scalars.constant(type, 0), terms.boolean(true)};
  for (const PointerTarget &target : liveTargetsOf(pointer, when)) {
    const Object &object = *target.object;
    auto consider = [&](Term cell) {
      Term here =
          terms.andOf({target.condition, terms.equal(pointer.cellIndex, cell), scalars.isBelow(cell, object.cellCount),
                       cellsHaveType(object, cell, type, intConstant(1))});
      if (here != terms.boolean(false))
        result = ifThenElse(here, readCellInVersion(slots.valueAt(object.versionSlot, when), cell, type), result);
    };
    ScalarTerms::Range range = scalars.rangeOf(pointer.cellIndex);
    int64_t first = std::max<int64_t>(range.least, 0),
            last = std::min(range.most, scalars.rangeOf(object.cellCount).most - 1);
    if (last - first >= tuning::MaxCellsForIndexCaseSplit)
      consider(pointer.cellIndex);
    else
      for (int64_t i = last; i >= first; --i)
        consider(intConstant(i));
  }
  return result;
}

/// Returns the content of a cell after the write `version`. Uses a worklist, since chains of writes are too long for
/// recursion.
UnwoundMemory::CellContent UnwoundMemory::readCellInVersion(Term version, Term cell, ScalarType type) {
  unsigned kind = type.isPointer() ? 0 : type.width;
  CellContent nothing{scalars.constant(type, 0), terms.boolean(true)};
  llvm::SmallVector<ReadKey> open{{version, cell, kind}};
  auto earlier = [&](Term before, Term position) {
    auto known = readCache.find({before, position, kind});
    if (known != readCache.end())
      return known->second;
    open.emplace_back(before, position, kind);
    return nothing;
  };
  while (!open.empty() && !isOverBudget()) {
    ReadKey question = open.back();
    size_t waiting = open.size();
    if (readCache.contains(question))
      open.pop_back();
    else if (CellContent answer = readThroughLastWrite(std::get<0>(question), std::get<1>(question), type, earlier);
             open.size() == waiting)
      readCache[question] = answer;
  }
  return earlier(version, cell);
}

Term UnwoundMemory::tableLookupTerm(Term position, int64_t count, ScalarType type,
                                    llvm::function_ref<int64_t(int64_t)> entry) const {
  Term result = scalars.constant(type, 0);
  ScalarTerms::Range range = scalars.rangeOf(position);
  for (int64_t i = std::max<int64_t>(range.least, 0); i < count && i <= range.most; ++i)
    result = terms.ifThenElse(terms.equal(position, intConstant(i)), scalars.constant(type, entry(i)), result);
  return result;
}

UnwoundMemory::CellContent UnwoundMemory::readThroughLastWrite(Term version, Term cell, ScalarType type,
                                                               llvm::function_ref<CellContent(Term, Term)> earlier) {
  if (version->op() == TermOp::IfThenElse)
    return ifThenElse(version->operand(0), earlier(version->operand(1), cell), earlier(version->operand(2), cell));
  auto position = static_cast<size_t>(ScalarTerms::numberOf(version));
  const Write *write = &writes[position];
  Term yes = terms.boolean(true), no = terms.boolean(false);
  if (write->kind == Write::Kind::Uninitialized)
    return {scalars.constant(type, 0), no};
  if (write->kind == Write::Kind::InitialValues) {
    const std::vector<int64_t> &initial = program.variables[write->variable].initialValues;
    return {
        tableLookupTerm(cell, std::ssize(initial), type, [&](int64_t i) { return initial[static_cast<size_t>(i)]; }),
        yes};
  }
  if (write->storeBatch != None && isConstant(cell)) {
    const StoreBatch &row = storeBatches[write->storeBatch];
    auto found = row.storesOfCell.find(cell);
    if (found == row.storesOfCell.end() || found->second.front() > position)
      return earlier(row.previousVersion, cell);
    write = &writes[*std::prev(llvm::upper_bound(found->second, position))];
  }
  Term distance = terms.subtract(cell, write->firstCell), isHit = no;
  if (write->kind != Write::Kind::Store)
    isHit = scalars.isBelow(distance, write->cellCount);
  else if (write->type.hasSameRepresentation(type) && scalars.rangeOf(cell).meets(scalars.rangeOf(write->firstCell)))
    isHit = terms.equal(write->firstCell, cell);
  if (isHit == no)
    return earlier(write->previousVersion, cell);
  CellContent written{write->value, yes};
  if (write->kind == Write::Kind::Copy)
    written = earlier(write->sourceVersion, terms.add(write->value, distance));
  if (write->kind == Write::Kind::Fill)
    written.value = tableLookupTerm(write->value, 256, type, [&](int64_t byte) { return filledWith(type, byte); });
  return isHit == yes ? written : ifThenElse(isHit, written, earlier(write->previousVersion, cell));
}

} // namespace tenon::seq
