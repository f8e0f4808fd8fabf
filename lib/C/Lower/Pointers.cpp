//===- Pointers.cpp - Accesses through pointers ---------------------------===//

#include "Pointers.h"

#include "tenon/C/Read/Literals.h"
#include "tenon/C/Read/SequentialArithmetic.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

static ExprRef cellIn(int64_t object, const Value &pointer) {
  return differenceOf(pointer.expr, number(pointerTo(object)));
}

/// Returns the condition that an encoded pointer lies in the range of numbers reserved for an object, which includes a margin for out-of-bounds offsets.
static ExprRef belongsTo(int64_t object, const Value &pointer) {
  return isBetween(cellIn(object, pointer), -2 * MostCells, 2 * MostCells);
}

/// Returns the condition that `count` scalar elements from index `cell` on have exactly this type and lie within one struct member.
ExprRef Pointers::isInMember(TypeId layout, const ExprRef &cell, ScalarType type, const ExprRef &count) const {
  const ObjectType &inner = program.types[program.innermost(layout)];
  if (inner.kind != ObjectType::Kind::Struct)
    return ir::truth(inner.scalar.isLike(type) && inner.scalar.isSigned == type.isSigned);
  ExprRef position = compute(ir::Op::Remainder, cell, number(inner.cells)), isInAny = ir::truth(false);
  for (const ObjectType::Member &member : inner.members) {
    ExprRef own = differenceOf(position, number(member.cell));
    ExprRef isInside =
        andOf(isAtMost(number(0), own), isAtMost(sumOf(own, count), number(program.types[member.type].cells)));
    if (!isInside->isConstantBool(false))
      isInAny = orOf(isInAny, andOf(isInside, isInMember(member.type, own, type, count)));
  }
  return isInAny;
}

std::vector<Pointers::Place> Pointers::placesOf(const Value &pointer, std::optional<ScalarType> type,
                                                const ExprRef &count, bool isWrite) {
  writer.beginAccess();
  std::vector<Place> places;
  for (int64_t target : pointer.targets) {
    Object &object = objects.objectWithNumber(target);
    ExprRef cell = cellIn(target, pointer), end = sumOf(cell, count);
    bool isProtected = isWrite && object.variable && object.variable->isLiteral && writer.options.checkUndefined;
    if (isProtected || isBetween(end, 0, object.capacity)->isConstantBool(false))
      continue;
    ExprRef isInside = andOf(isAtMost(number(0), cell), isAtMost(end, slots.read(object.extent)));
    if (!type || !objects.structOf(object)) {
      if (ScalarType own = objects.typeAt(object, 0); !type || own.isLike(*type))
        places.push_back({&object, cell, own, isInside});
      continue;
    }
    for (bool isSigned : {false, true}) {
      ScalarType own = *type;
      own.isSigned = isSigned;
      places.push_back({&object, cell, own, andOf(isInside, isInMember(object.layout, cell, own, count))});
    }
  }
  llvm::erase_if(places, [](const Place &place) { return place.condition->isConstantBool(false); });
  return places;
}

bool Pointers::expectSomePlace(llvm::ArrayRef<Place> places, bool isRequired) {
  ExprRef isAny = ir::truth(false);
  for (const Place &place : places)
    isAny = orOf(isAny, place.condition);
  return writer.checkOrReturn(isAny, isRequired)->isConstantBool(true);
}

CellContent Pointers::load(const Value &pointer, ScalarType type) {
  std::vector<Place> places = placesOf(pointer, type, number(1), /*isWrite=*/false);
  bool isSure = expectSomePlace(places, checksBounds());
  CellContent result;
  for (const Place &place : llvm::reverse(places)) {
    llvm::SaveAndRestore within(writer.guard,
                                isSure && places.size() == 1 ? writer.guard : andOf(writer.guard, place.condition));
    CellContent held = objects.get(*place.object, place.cell);
    if (place.object->isIndexed)
      integers.assumeWithin(held.value.expr, place.type);
    ExprRef isMeant = isSure && &place == &places.back() ? ir::truth(true) : place.condition;
    result.value.expr = conditionalOf(isMeant, integers.convert(held.value.expr, place.type, type), result.value.expr);
    if (!areSameConstant(held.isSet, result.isSet))
      result.isSet = conditionalOf(isMeant, held.isSet, result.isSet);
    if (type.width == ScalarType::wide().width)
      result.value.targets.merge(held.value.targets);
  }
  result.value.expr = writer.nameIfCompound(result.value.expr);
  return result;
}

void Pointers::store(const Value &pointer, ScalarType type, const CellContent &held) {
  std::vector<Place> places = placesOf(pointer, type, number(1), /*isWrite=*/true);
  if (expectSomePlace(places, checksBounds()) && !places.empty())
    places.back().condition = ir::truth(true);
  Flow done;
  for (const Place &place : places) {
    Flow others = writer.branch(place.condition);
    Value converted{integers.convert(held.value.expr, type, place.type), held.value.targets};
    objects.put(*place.object, place.cell, {converted, held.isSet});
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  writer.flow.join(std::move(done));
}

ExprRef Pointers::isArrayOf(TypeId layout, const ExprRef &cell, TypeId element, const ExprRef &count,
                            bool isStep) const {
  const ObjectType &inner = program.types[program.innermost(layout)];
  ExprRef position = inner.cells == 1 ? number(0) : compute(ir::Op::Remainder, cell, number(inner.cells));
  if (program.hasCompatibleLayout(layout, element))
    return isEqual(position, number(0));
  ExprRef isInAny = ir::truth(false);
  for (const ObjectType::Member &member : inner.members) {
    ExprRef own = differenceOf(position, number(member.cell));
    // A pointer may step one past the end of a member only if the member is an array, since only arrays are followed by a spare element.
    const ObjectType &type = program.types[member.type];
    int64_t room = type.cells - (isStep && type.kind != ObjectType::Kind::Array);
    ExprRef isInside = andOf(isAtMost(number(0), own), isAtMost(sumOf(own, count), number(room)));
    if (!isInside->isConstantBool(false))
      isInAny = orOf(isInAny, andOf(isInside, isArrayOf(member.type, own, element, count, isStep)));
  }
  return isInAny;
}

/// The check fails if the pointer was cast to a type that its object does not contain, or if it leaves a struct member. Such a pointer moves by bytes, which the translation's typed memory cannot express.
void Pointers::checkIsArray(const Value &pointer, TypeId element, const ExprRef &cells, bool isStep) {
  if (!program.mayHaveInvalidStructs() && !isStep)
    return;
  const ObjectType &wanted = program.types[program.innermost(element)];
  ExprRef isBack = isLess(cells, number(0)), count = conditionalOf(isBack, differenceOf(number(0), cells), cells);
  for (int64_t target : pointer.targets) {
    const Object &object = objects.objectWithNumber(target);
    if (!program.hasPointerCasts && (!objects.structOf(object) || program.hasCompatibleLayout(object.layout, element)))
      continue;
    ExprRef first = sumOf(cellIn(target, pointer), conditionalOf(isBack, cells, number(0)));
    ExprRef isRow = object.layout != None
                        ? isArrayOf(object.layout, first, element, count, isStep)
                        : ir::truth(wanted.cells == 1 && wanted.bytes == object.variable->type.bytes());
    writer.check(orOf(isRow, orOf(isEqual(cells, number(0)), notOf(belongsTo(target, pointer)))));
  }
}

ExprRef Pointers::isPastArrayEnd(TypeId layout, const ExprRef &cell) const {
  const ObjectType &inner = program.types[program.innermost(layout)];
  ExprRef isAny = ir::truth(false);
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    ExprRef own = differenceOf(compute(ir::Op::Remainder, cell, number(inner.cells)), number(member.cell));
    isAny = orOf(isAny, andOf(isBetween(own, 0, type.cells - 1), isPastArrayEnd(member.type, own)));
    if (type.kind == ObjectType::Kind::Array)
      isAny = orOf(isAny, isEqual(own, number(type.cells)));
  }
  return isAny;
}

/// Emits a check that comparing the encoded pointers gives the same order as their real addresses would. The encoding puts a spare element after an array member, so the array's end and the next member differ although their real addresses may be equal.
void Pointers::checkOrdered(const Value &low, const Value &high) {
  for (int64_t target : low.targets)
    if (const Object &object = objects.objectWithNumber(target);
        objects.structOf(object) && high.targets.contains(target))
      writer.check(
          notOf(andOf(andOf(belongsTo(target, low), belongsTo(target, high)),
                      andOf(isLess(low.expr, high.expr), isPastArrayEnd(object.layout, cellIn(target, low))))));
}

void Pointers::checkComparable(const Value &a, const Value &b) {
  checkOrdered(a, b);
  checkOrdered(b, a);
  auto areOneLiteral = [&](int64_t first, int64_t second) {
    const Variable *x = objects.objectWithNumber(first).variable, *y = objects.objectWithNumber(second).variable;
    return x && y && mayShareStorage(*x, *y);
  };
  auto isInside = [&](int64_t target, const Value &pointer) {
    return isLess(cellIn(target, pointer), slots.read(objects.objectWithNumber(target).extent));
  };
  for (int64_t first : a.targets)
    for (int64_t second : b.targets) {
      ExprRef areMeant = andOf(belongsTo(first, a), belongsTo(second, b));
      if (first == second || areMeant->isConstantBool(false))
        continue;
      writer.beginAccess();
      ExprRef areApart =
          areOneLiteral(first, second) ? ir::truth(false) : andOf(isInside(first, a), isInside(second, b));
      writer.check(orOf(notOf(areMeant), areApart));
    }
}

Value Pointers::offset(const Value &pointer, const ExprRef &index, const Expr &node) {
  if (knownValueOf(index) == 0) {
    // Selecting a member of a null pointer is an error, even at offset 0.
    if (ExprRef isNull = belongsTo(0, pointer); node.isMember && checksBounds() && !isNull->isConstantBool(false)) {
      writer.beginAccess();
      writer.check(notOf(isNull));
    }
    return pointer;
  }
  writer.beginAccess();
  ExprRef cells = productOf(index, number(node.constant));
  bool isChecked = checksBounds() && program.expr(node.operands.back()).op == Op::Index;
  checkIsArray(pointer, program.expr(node.operands[0]).type.pointee, cells, /*isStep=*/!node.isMember && !isChecked);
  Value moved = movedBy(pointer, cells);
  ExprRef staysNear = checksBounds() ? isEqual(index, number(0)) : andOf(belongsTo(0, pointer), belongsTo(0, moved));
  for (int64_t target : pointer.targets) {
    ExprRef isMeant = belongsTo(target, pointer), cell = cellIn(target, moved), stays = belongsTo(target, moved);
    if (checksBounds() && !isMeant->isConstantBool(false))
      stays = andOf(isAtMost(number(0), cell), isAtMost(cell, slots.read(objects.objectWithNumber(target).extent)));
    staysNear = orOf(staysNear, andOf(isMeant, stays));
  }
  writer.check(checksBounds() ? staysNear : andOf(staysNear, isBetween(cells, -MostCells, MostCells)));
  return moved;
}

ExprRef Pointers::distance(const Value &a, const Value &b) {
  checkOrdered(a, b);
  checkOrdered(b, a);
  ExprRef cells = differenceOf(a.expr, b.expr);
  writer.check(isBetween(cells, -4 * MostCells, 4 * MostCells));
  return cells;
}

Value Pointers::allocate(Object &object, const ExprRef &count) {
  ExprRef succeeds = writer.snapshot(writer.checkOrReturn(isBetween(count, 0, MostCells)));
  objects.create(object, conditionalOf(succeeds, count, number(-1)));
  Value pointer = addressOf(object);
  pointer.expr = conditionalOf(succeeds, pointer.expr, number(0));
  return pointer;
}

void Pointers::free(const Value &pointer) {
  Flow done;
  for (int64_t target : pointer.targets) {
    Object &object = objects.objectWithNumber(target);
    ExprRef isMeant = isEqual(pointer.expr, number(object.address));
    if (object.variable || isMeant->isConstantBool(false))
      continue;
    writer.beginAccess();
    Flow others = writer.branch(andOf(isMeant, isAtMost(number(0), slots.read(object.extent))));
    slots.write(object.extent, number(-1));
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  writer.check(ir::truth(!writer.options.checkUndefined && !program.hasThreads));
  writer.flow.join(std::move(done));
}

ExprRef Pointers::extent(const Value &pointer) {
  writer.beginAccess();
  ExprRef count = number(-1);
  for (int64_t target : pointer.targets)
    count = conditionalOf(belongsTo(target, pointer), slots.read(objects.objectWithNumber(target).extent), count);
  return count;
}

void Pointers::checkSpan(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite) {
  writer.check(isAtMost(number(0), count));
  expectSomePlace(placesOf(pointer, type, count, isWrite), /*isRequired=*/true);
}

Flow Pointers::fillWhole(const Value &pointer, int64_t byte, const ExprRef &count) {
  Flow done;
  for (const Place &place : placesOf(pointer, std::nullopt, count, /*isWrite=*/true)) {
    Object &object = *place.object;
    // Do not fill an object in one step if threads access it concurrently, since they may see it partly filled.
    bool isWatched =
        object.row
            ? object.row->value.isConcurrentlyWritten
            : llvm::any_of(object.cells, [](const auto &cell) { return cell.second.value.isConcurrentlyWritten; });
    if ((byte != 0 && objects.structOf(object)) || (isWatched && writer.hasThreads()))
      continue;
    Flow others = writer.branch(andOf(isEqual(place.cell, number(0)), isEqual(count, slots.read(object.extent))));
    objects.fill(object, integers.constant(place.type, filledWith(place.type, byte)));
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  return done;
}

} // namespace tenon::seq::lowering
