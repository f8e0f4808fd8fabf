//===- PointerTranslator.cpp - Accesses through pointers ------------------===//

#include "PointerTranslator.h"

#include "tenon/C/Read/Literals.h"
#include "tenon/C/Read/SequentialArithmetic.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

static ExprRef scalarIndexIn(int64_t object, const Value &pointer) {
  return differenceOf(pointer.expr, number(pointerTo(object)));
}

/// Returns the condition that an encoded pointer lies in the range of numbers reserved for an object, which includes a
/// margin for out-of-bounds offsets.
static ExprRef isInAddressRangeOf(int64_t object, const Value &pointer) {
  return isBetween(scalarIndexIn(object, pointer), -2 * MaxObjectCells, 2 * MaxObjectCells);
}

/// Returns the condition that `count` scalar elements from index `cell` on have exactly this type and lie within one
/// struct member.
ExprRef PointerTranslator::isInMember(TypeId layout, const ExprRef &cell, ScalarType type, const ExprRef &count) const {
  const ObjectType &inner = program.types[program.innermostElementType(layout)];
  if (inner.kind != ObjectType::Kind::Struct)
    return ir::boolLiteral(inner.scalar.hasSameRepresentation(type) && inner.scalar.isSigned == type.isSigned);
  ExprRef position = makeBinaryExpr(ir::Op::Remainder, cell, number(inner.sizeInCells)),
          isInAny = ir::boolLiteral(false);
  for (const ObjectType::Member &member : inner.members) {
    ExprRef own = differenceOf(position, number(member.cellOffset));
    ExprRef isInside =
        andOf(isAtMost(number(0), own), isAtMost(sumOf(own, count), number(program.types[member.type].sizeInCells)));
    if (!isInside->isConstantBool(false))
      isInAny = orOf(isInAny, andOf(isInside, isInMember(member.type, own, type, count)));
  }
  return isInAny;
}

std::vector<PointerTranslator::AccessTarget> PointerTranslator::possibleTargetsOf(const Value &pointer,
                                                                                  std::optional<ScalarType> type,
                                                                                  const ExprRef &count, bool isWrite) {
  writer.beginAccess();
  std::vector<AccessTarget> places;
  for (int64_t target : pointer.pointsTo) {
    Object &object = objects.objectWithNumber(target);
    ExprRef cell = scalarIndexIn(target, pointer), end = sumOf(cell, count);
    bool isProtected = isWrite && object.variable && object.variable->isLiteral && writer.options.checkUndefined;
    if (isProtected || isBetween(end, 0, object.maxScalarCount)->isConstantBool(false))
      continue;
    ExprRef isInside = andOf(isAtMost(number(0), cell), isAtMost(end, slots.read(object.liveScalarCount)));
    if (!type || !objects.structElementTypeOf(object)) {
      if (ScalarType own = objects.typeAt(object, 0); !type || own.hasSameRepresentation(*type))
        places.push_back({&object, cell, own, isInside});
      continue;
    }
    for (bool isSigned : {false, true}) {
      ScalarType own = *type;
      own.isSigned = isSigned;
      places.push_back({&object, cell, own, andOf(isInside, isInMember(object.layout, cell, own, count))});
    }
  }
  llvm::erase_if(places, [](const AccessTarget &place) { return place.condition->isConstantBool(false); });
  return places;
}

bool PointerTranslator::checkSomeTargetIsHit(llvm::ArrayRef<AccessTarget> places, bool isRequired) {
  ExprRef isAny = ir::boolLiteral(false);
  for (const AccessTarget &place : places)
    isAny = orOf(isAny, place.condition);
  return writer.checkOrKeepCondition(isAny, isRequired)->isConstantBool(true);
}

ScalarContent PointerTranslator::load(const Value &pointer, ScalarType type) {
  std::vector<AccessTarget> places = possibleTargetsOf(pointer, type, number(1), /*isWrite=*/false);
  bool isSure = checkSomeTargetIsHit(places, checksBounds());
  ScalarContent result;
  for (const AccessTarget &place : llvm::reverse(places)) {
    llvm::SaveAndRestore within(writer.guard,
                                isSure && places.size() == 1 ? writer.guard : andOf(writer.guard, place.condition));
    ScalarContent held = objects.readScalar(*place.object, place.scalarIndex);
    if (place.object->isIndexed)
      integers.assumeInTypeRange(held.value.expr, place.type);
    ExprRef isMeant = isSure && &place == &places.back() ? ir::boolLiteral(true) : place.condition;
    result.value.expr = conditionalOf(isMeant, integers.convert(held.value.expr, place.type, type), result.value.expr);
    if (!areSameConstant(held.isInitialized, result.isInitialized))
      result.isInitialized = conditionalOf(isMeant, held.isInitialized, result.isInitialized);
    if (type.width == ScalarType::int64().width)
      result.value.pointsTo.merge(held.value.pointsTo);
  }
  result.value.expr = writer.snapshotIfCompound(result.value.expr);
  return result;
}

void PointerTranslator::store(const Value &pointer, ScalarType type, const ScalarContent &held) {
  std::vector<AccessTarget> places = possibleTargetsOf(pointer, type, number(1), /*isWrite=*/true);
  if (checkSomeTargetIsHit(places, checksBounds()) && !places.empty())
    places.back().condition = ir::boolLiteral(true);
  PathSet done;
  for (const AccessTarget &place : places) {
    PathSet others = writer.branch(place.condition);
    Value converted{integers.convert(held.value.expr, type, place.type), held.value.pointsTo};
    objects.writeScalar(*place.object, place.scalarIndex, {converted, held.isInitialized});
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  writer.flow.join(std::move(done));
}

ExprRef PointerTranslator::isArrayOf(TypeId layout, const ExprRef &cell, TypeId element, const ExprRef &count,
                                     bool isStep) const {
  const ObjectType &inner = program.types[program.innermostElementType(layout)];
  ExprRef position =
      inner.sizeInCells == 1 ? number(0) : makeBinaryExpr(ir::Op::Remainder, cell, number(inner.sizeInCells));
  if (program.hasCompatibleLayout(layout, element))
    return isEqual(position, number(0));
  ExprRef isInAny = ir::boolLiteral(false);
  for (const ObjectType::Member &member : inner.members) {
    ExprRef own = differenceOf(position, number(member.cellOffset));
    // A pointer may step one past the end of a member only if the member is an array, since only arrays are followed by
    // a spare element.
    const ObjectType &type = program.types[member.type];
    int64_t room = type.sizeInCells - (isStep && type.kind != ObjectType::Kind::Array);
    ExprRef isInside = andOf(isAtMost(number(0), own), isAtMost(sumOf(own, count), number(room)));
    if (!isInside->isConstantBool(false))
      isInAny = orOf(isInAny, andOf(isInside, isArrayOf(member.type, own, element, count, isStep)));
  }
  return isInAny;
}

/// The check fails if the pointer was cast to a type that its object does not contain, or if it leaves a struct member.
/// Such a pointer moves by bytes, which the translation's typed memory cannot express.
void PointerTranslator::checkIsArray(const Value &pointer, TypeId element, const ExprRef &cells, bool isStep) {
  if (!program.mayHaveInvalidStructs() && !isStep)
    return;
  const ObjectType &wanted = program.types[program.innermostElementType(element)];
  ExprRef isBack = isLess(cells, number(0)), count = conditionalOf(isBack, differenceOf(number(0), cells), cells);
  for (int64_t target : pointer.pointsTo) {
    const Object &object = objects.objectWithNumber(target);
    if (!program.hasPointerCasts &&
        (!objects.structElementTypeOf(object) || program.hasCompatibleLayout(object.layout, element)))
      continue;
    ExprRef first = sumOf(scalarIndexIn(target, pointer), conditionalOf(isBack, cells, number(0)));
    ExprRef isRow = object.layout != None ? isArrayOf(object.layout, first, element, count, isStep)
                                          : ir::boolLiteral(wanted.sizeInCells == 1 &&
                                                            wanted.sizeInBytes == object.variable->type.bytes());
    writer.check(orOf(isRow, orOf(isEqual(cells, number(0)), notOf(isInAddressRangeOf(target, pointer)))));
  }
}

ExprRef PointerTranslator::isPastArrayEnd(TypeId layout, const ExprRef &cell) const {
  const ObjectType &inner = program.types[program.innermostElementType(layout)];
  ExprRef isAny = ir::boolLiteral(false);
  for (const ObjectType::Member &member : inner.members) {
    const ObjectType &type = program.types[member.type];
    ExprRef own =
        differenceOf(makeBinaryExpr(ir::Op::Remainder, cell, number(inner.sizeInCells)), number(member.cellOffset));
    isAny = orOf(isAny, andOf(isBetween(own, 0, type.sizeInCells - 1), isPastArrayEnd(member.type, own)));
    if (type.kind == ObjectType::Kind::Array)
      isAny = orOf(isAny, isEqual(own, number(type.sizeInCells)));
  }
  return isAny;
}

/// Emits a check that comparing the encoded pointers gives the same order as their real addresses would. The encoding
/// puts a spare element after an array member, so the array's end and the next member differ although their real
/// addresses may be equal.
void PointerTranslator::checkOrderIsExact(const Value &low, const Value &high) {
  for (int64_t target : low.pointsTo)
    if (const Object &object = objects.objectWithNumber(target);
        objects.structElementTypeOf(object) && high.pointsTo.contains(target))
      writer.check(
          notOf(andOf(andOf(isInAddressRangeOf(target, low), isInAddressRangeOf(target, high)),
                      andOf(isLess(low.expr, high.expr), isPastArrayEnd(object.layout, scalarIndexIn(target, low))))));
}

void PointerTranslator::checkComparable(const Value &a, const Value &b) {
  checkOrderIsExact(a, b);
  checkOrderIsExact(b, a);
  auto areOneLiteral = [&](int64_t first, int64_t second) {
    const Variable *x = objects.objectWithNumber(first).variable, *y = objects.objectWithNumber(second).variable;
    return x && y && mayShareStorage(*x, *y);
  };
  auto isInside = [&](int64_t target, const Value &pointer) {
    return isLess(scalarIndexIn(target, pointer), slots.read(objects.objectWithNumber(target).liveScalarCount));
  };
  for (int64_t first : a.pointsTo)
    for (int64_t second : b.pointsTo) {
      ExprRef areMeant = andOf(isInAddressRangeOf(first, a), isInAddressRangeOf(second, b));
      if (first == second || areMeant->isConstantBool(false))
        continue;
      writer.beginAccess();
      ExprRef areApart =
          areOneLiteral(first, second) ? ir::boolLiteral(false) : andOf(isInside(first, a), isInside(second, b));
      writer.check(orOf(notOf(areMeant), areApart));
    }
}

Value PointerTranslator::offset(const Value &pointer, const ExprRef &index, const Expr &node) {
  if (knownValueOf(index) == 0) {
    // Selecting a member of a null pointer is an error, even at offset 0.
    if (ExprRef isNull = isInAddressRangeOf(0, pointer);
        node.isMemberAccess && checksBounds() && !isNull->isConstantBool(false)) {
      writer.beginAccess();
      writer.check(notOf(isNull));
    }
    return pointer;
  }
  writer.beginAccess();
  ExprRef cells = productOf(index, number(node.constant));
  bool isChecked = checksBounds() && program.expr(node.operands.back()).op == Op::CheckedIndex;
  checkIsArray(pointer, program.expr(node.operands[0]).type.pointee, cells,
               /*isStep=*/!node.isMemberAccess && !isChecked);
  Value moved = movedBy(pointer, cells);
  ExprRef staysNear =
      checksBounds() ? isEqual(index, number(0)) : andOf(isInAddressRangeOf(0, pointer), isInAddressRangeOf(0, moved));
  for (int64_t target : pointer.pointsTo) {
    ExprRef isMeant = isInAddressRangeOf(target, pointer), cell = scalarIndexIn(target, moved),
            stays = isInAddressRangeOf(target, moved);
    if (checksBounds() && !isMeant->isConstantBool(false))
      stays = andOf(isAtMost(number(0), cell),
                    isAtMost(cell, slots.read(objects.objectWithNumber(target).liveScalarCount)));
    staysNear = orOf(staysNear, andOf(isMeant, stays));
  }
  writer.check(checksBounds() ? staysNear : andOf(staysNear, isBetween(cells, -MaxObjectCells, MaxObjectCells)));
  return moved;
}

ExprRef PointerTranslator::distance(const Value &a, const Value &b) {
  checkOrderIsExact(a, b);
  checkOrderIsExact(b, a);
  ExprRef cells = differenceOf(a.expr, b.expr);
  writer.check(isBetween(cells, -4 * MaxObjectCells, 4 * MaxObjectCells));
  return cells;
}

Value PointerTranslator::allocate(Object &object, const ExprRef &count) {
  ExprRef succeeds = writer.snapshot(writer.checkOrKeepCondition(isBetween(count, 0, MaxObjectCells)));
  objects.create(object, conditionalOf(succeeds, count, number(-1)));
  Value pointer = addressOf(object);
  pointer.expr = conditionalOf(succeeds, pointer.expr, number(0));
  return pointer;
}

void PointerTranslator::free(const Value &pointer) {
  PathSet done;
  for (int64_t target : pointer.pointsTo) {
    Object &object = objects.objectWithNumber(target);
    ExprRef isMeant = isEqual(pointer.expr, number(object.address));
    if (object.variable || isMeant->isConstantBool(false))
      continue;
    writer.beginAccess();
    PathSet others = writer.branch(andOf(isMeant, isAtMost(number(0), slots.read(object.liveScalarCount))));
    slots.write(object.liveScalarCount, number(-1));
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  writer.check(ir::boolLiteral(!writer.options.checkUndefined && !program.hasThreads));
  writer.flow.join(std::move(done));
}

ExprRef PointerTranslator::scalarCountOfObject(const Value &pointer) {
  writer.beginAccess();
  ExprRef count = number(-1);
  for (int64_t target : pointer.pointsTo)
    count = conditionalOf(isInAddressRangeOf(target, pointer),
                          slots.read(objects.objectWithNumber(target).liveScalarCount), count);
  return count;
}

void PointerTranslator::checkRangeInBounds(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count,
                                           bool isWrite) {
  writer.check(isAtMost(number(0), count));
  checkSomeTargetIsHit(possibleTargetsOf(pointer, type, count, isWrite), /*isRequired=*/true);
}

PathSet PointerTranslator::fillIfWholeObject(const Value &pointer, int64_t byte, const ExprRef &count) {
  PathSet done;
  for (const AccessTarget &place : possibleTargetsOf(pointer, std::nullopt, count, /*isWrite=*/true)) {
    Object &object = *place.object;
    // Do not fill an object in one step if threads access it concurrently, since they may see it partly filled.
    bool isWatched = object.arrayContents ? object.arrayContents->value.isConcurrentlyWritten
                                          : llvm::any_of(object.slotsOfScalar, [](const auto &cell) {
                                              return cell.second.value.isConcurrentlyWritten;
                                            });
    if ((byte != 0 && objects.structElementTypeOf(object)) || (isWatched && writer.hasThreads()))
      continue;
    PathSet others =
        writer.branch(andOf(isEqual(place.scalarIndex, number(0)), isEqual(count, slots.read(object.liveScalarCount))));
    objects.fill(object, integers.constant(place.type, filledWith(place.type, byte)));
    done.join(std::exchange(writer.flow, std::move(others)));
  }
  return done;
}

} // namespace tenon::seq::lowering
