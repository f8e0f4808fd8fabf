//===- Primitives.cpp - Translating the primitives of the C library -------===//

#include "Translator.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/Support/Tuning.h"

namespace tenon::seq::lowering {

/// Calls `visitCell` for the scalar elements that a `memset` or `memmove` covers, in ascending order if `goesUp` holds
/// and otherwise in descending order. A short constant range is unrolled, and any other becomes a loop.
void Translator::forEachScalarInRange(const Expr &node, const ExprRef &count, const ExprRef &goesUp,
                                      llvm::function_ref<void(const ExprRef &, ScalarType)> visitCell) {
  if (!writer.isCurrentPointReachable())
    return;
  std::optional<ScalarType> scalar = scalarPointee(program, node);
  auto cellAfter = [&](const ExprRef &done) {
    return conditionalOf(goesUp, done, differenceOf(sumOf(count, number(-1)), done));
  };
  if (std::optional<int64_t> known = knownValueOf(count); known && *known <= tuning::MaxUnrolledCCopyScalars) {
    PathSet other = writer.branch(goesUp);
    for (bool isUpwards : {true, false}) {
      for (int64_t done = 0; done < *known && countNodeIfReachable(); ++done) {
        int64_t cell = isUpwards ? done : *known - 1 - done;
        if (ScalarType type = program.cellType(node.type.pointee, cell); !type.isTruthValue())
          visitCell(number(cell), type);
      }
      std::swap(writer.flow, other);
    }
    return writer.flow.join(std::move(other));
  }
  if (!scalar)
    return writer.abandonTranslation("the operation on a long or varying row of structs");
  ExprRef done = writer.newTemporary();
  writer.store(done, number(0));
  PathSet finished;
  emitLoop(facts.loops[{context, None}], [&] {
    finished = writer.branch(isLess(done, count));
    visitCell(cellAfter(done), *scalar);
    writer.store(done, sumOf(done, number(1)));
  });
  writer.flow = std::move(finished);
}

/// Returns the number of scalars (cells) in as many whole values of the type `element` as fit into `bytes`.
ExprRef Translator::bytesToScalarCount(const ExprRef &bytes, TypeId element) {
  const ObjectType &type = program.types[program.innermostElementType(element)];
  return writer.snapshotIfCompound(
      productOf(type.sizeInBytes == 1 ? bytes : makeBinaryExpr(ir::Op::Divide, bytes, number(type.sizeInBytes)),
                number(type.sizeInCells)));
}

ExprRef Translator::scalarCountToBytes(const ExprRef &cells, TypeId element) const {
  const ObjectType &type = program.types[program.innermostElementType(element)];
  return productOf(type.sizeInCells == 1 ? cells : makeBinaryExpr(ir::Op::Divide, cells, number(type.sizeInCells)),
                   number(type.sizeInBytes));
}

/// Converts the byte count of a `memset` or `memmove` to a number of scalars (cells), and checks that it covers whole
/// array elements.
ExprRef Translator::checkedScalarCount(const Expr &node, const ExprRef &bytes) {
  if (int64_t size = program.types[program.innermostElementType(node.type.pointee)].sizeInBytes; size != 1)
    writer.check(isEqual(makeBinaryExpr(ir::Op::Remainder, bytes, number(size)), number(0)));
  return bytesToScalarCount(bytes, node.type.pointee);
}

Value Translator::allocate(const Expr &node, const ExprRef &bytes, bool hasZeros) {
  // Go to ERROR if the block is too large for the translation, but might be allocated in reality. If the size depends
  // on input, just let the allocation fail, since smaller values of that input cover its success.
  if (knownValueOf(bytes) || !program.mentionsArbitraryValues())
    writer.check(notOf(isBetween(bytes, program.maxHeapBlockBytes(node.type.pointee) + 1, ImpossibleBlockSize - 1)));
  Object &object = objects.heapObject(context, node.type.pointee);
  Value pointer = pointers.allocate(object, bytesToScalarCount(bytes, node.type.pointee));
  if (hasZeros)
    objects.fill(object, number(0));
  return pointer;
}

void Translator::fill(const Expr &node, const Value &to, const ExprRef &byte, const ExprRef &count) {
  std::optional<int64_t> known = knownValueOf(byte);
  if (!known)
    return writer.abandonTranslation("the filling of memory with a byte that is not constant");
  pointers.checkRangeInBounds(to, scalarPointee(program, node), count, /*isWrite=*/true);
  pointers.checkIsArray(to, node.type.pointee, count);
  checkNoWaiters(to, count);
  PathSet whole = pointers.fillIfWholeObject(to, *known, count);
  forEachScalarInRange(node, count, ir::boolLiteral(true), [&](const ExprRef &cell, ScalarType type) {
    pointers.checkRangeInBounds(movedBy(to, cell), type, number(1), /*isWrite=*/true);
    pointers.store(movedBy(to, cell), type, {{integers.constant(type, filledWith(type, *known))}});
  });
  writer.flow.join(std::move(whole));
}

void Translator::copy(const Expr &node, const Value &to, const Value &from, const ExprRef &count) {
  auto checkBoth = [&](const ExprRef &cell, std::optional<ScalarType> type, const ExprRef &cells) {
    pointers.checkRangeInBounds(movedBy(to, cell), type, cells, /*isWrite=*/true);
    pointers.checkRangeInBounds(movedBy(from, cell), type, cells, /*isWrite=*/false);
  };
  checkBoth(number(0), scalarPointee(program, node), count);
  for (const Value &pointer : {to, from})
    pointers.checkIsArray(pointer, node.type.pointee, count);
  checkNoWaiters(to, count);
  bool mayOverlap = llvm::any_of(to.pointsTo, [&](int64_t target) { return from.pointsTo.contains(target); });
  ExprRef goesUp = mayOverlap ? isLess(to.expr, from.expr) : ir::boolLiteral(true);
  forEachScalarInRange(node, count, goesUp, [&](const ExprRef &cell, ScalarType type) {
    checkBoth(cell, type, number(1));
    ScalarContent held = pointers.load(movedBy(from, cell), type);
    pointers.store(movedBy(to, cell), type, {held.value, writer.snapshot(held.isInitialized)});
  });
}

void Translator::fillWithString(const Stmt &statement) {
  constexpr ScalarType Character = ScalarType::character();
  Value pointer = translateExpr(statement.expr);
  std::optional<int64_t> address = knownValueOf(pointer.expr),
                         extent = knownValueOf(pointers.scalarCountOfObject(pointer));
  if (!address || !extent || *extent > tuning::MaxUnrolledCCopyScalars)
    return writer.abandonTranslation("the arbitrary string in a long or varying array");
  int64_t length = std::max<int64_t>(*extent - cellOf(*address), 1);
  pointers.checkRangeInBounds(pointer, Character, number(length), /*isWrite=*/true);
  for (int64_t i = 0; i < length && countNodeIfReachable(); ++i) {
    ExprRef letter = i + 1 == length ? number(0) : integers.readInput(statement.input, Character);
    pointers.store(movedBy(pointer, number(i)), Character, {{letter}});
  }
}

Value Translator::translatePrimitive(const Expr &node, llvm::ArrayRef<Value> operands) {
  if (node.constant == ChecksUndefinedPrimitive)
    return {number(options.checkUndefined)};
  if (node.constant == IsConcretePrimitive)
    return {number(1)};
  if (node.constant >= FirstFaultPrimitive) {
    writer.check(ir::boolLiteral(!options.checkUndefined));
    return {};
  }
  std::vector<Value> given;
  for (const Value &operand : operands)
    given.push_back(writer.snapshot(operand));
  switch (static_cast<Primitive>(node.constant)) {
  case Primitive::Allocate:
    return allocate(node, given[0].expr, knownValueOf(given[1].expr) == 1);
  case Primitive::Free:
    pointers.free(given[0]);
    return {};
  case Primitive::ObjectSize:
    return {scalarCountToBytes(pointers.scalarCountOfObject(given[0]), program.expr(node.operands[0]).type.pointee)};
  case Primitive::DropMemberBounds:
    return given[0];
  case Primitive::PointerDistance: {
    ExprRef cells = differenceOf(given[0].expr, given[1].expr);
    return {conditionalOf(isBetween(cells, -4 * MaxObjectCells, 4 * MaxObjectCells),
                          scalarCountToBytes(cells, program.expr(node.operands[0]).type.pointee),
                          number(DistanceBetweenObjects))};
  }
  case Primitive::Fill:
    fill(node, given[0], given[1].expr, checkedScalarCount(node, given[2].expr));
    return given[0];
  case Primitive::Copy:
    copy(node, given[0], given[1], checkedScalarCount(node, given[2].expr));
    return given[0];
  case Primitive::MayReuseFreedBlocks:
  case Primitive::CaughtType:
  case Primitive::TestInput:
  case Primitive::PutCharacter:
    return {};
  case Primitive::FormatFloat:
  case Primitive::FloatPrefixLength:
  case Primitive::ParseFloat:
    writer.abandonTranslation("the floating point numbers");
  }
  return {};
}

} // namespace tenon::seq::lowering
