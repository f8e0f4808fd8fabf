//===- Primitives.cpp - Translating the primitives of the C library -------===//

#include "Translator.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/SequentialArithmetic.h"

namespace tenon::seq::lowering {

static constexpr int64_t MostCopiedCells = 128;

/// Calls `visitCell` for the scalar elements that a `memset` or `memmove` covers, in ascending order if `goesUp` holds and otherwise in descending order. A short constant range is unrolled, and any other becomes a loop.
void Translator::forEachCell(const Expr &node, const ExprRef &count, const ExprRef &goesUp,
                             llvm::function_ref<void(const ExprRef &, ScalarType)> visitCell) {
  if (!writer.isReached())
    return;
  std::optional<ScalarType> scalar = scalarPointee(program, node);
  auto cellAfter = [&](const ExprRef &done) {
    return conditionalOf(goesUp, done, differenceOf(sumOf(count, number(-1)), done));
  };
  if (std::optional<int64_t> known = knownValueOf(count); known && *known <= MostCopiedCells) {
    Flow other = writer.branch(goesUp);
    for (bool isUpwards : {true, false}) {
      for (int64_t done = 0; done < *known && visit(); ++done) {
        int64_t cell = isUpwards ? done : *known - 1 - done;
        if (ScalarType type = program.cellType(node.type.pointee, cell); !type.isTruth())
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
  Flow finished;
  repeat(facts.loops[{context, None}], [&] {
    finished = writer.branch(isLess(done, count));
    visitCell(cellAfter(done), *scalar);
    writer.store(done, sumOf(done, number(1)));
  });
  writer.flow = std::move(finished);
}

/// Returns the number of scalars (cells) in as many whole values of the type `element` as fit into `bytes`.
ExprRef Translator::cellsIn(const ExprRef &bytes, TypeId element) {
  const ObjectType &type = program.types[program.innermost(element)];
  return writer.nameIfCompound(
      productOf(type.bytes == 1 ? bytes : compute(ir::Op::Divide, bytes, number(type.bytes)), number(type.cells)));
}

ExprRef Translator::bytesIn(const ExprRef &cells, TypeId element) const {
  const ObjectType &type = program.types[program.innermost(element)];
  return productOf(type.cells == 1 ? cells : compute(ir::Op::Divide, cells, number(type.cells)), number(type.bytes));
}

/// Converts the byte count of a `memset` or `memmove` to a number of scalars (cells), and checks that it covers whole array elements.
ExprRef Translator::countOf(const Expr &node, const ExprRef &bytes) {
  if (int64_t size = program.types[program.innermost(node.type.pointee)].bytes; size != 1)
    writer.check(isEqual(compute(ir::Op::Remainder, bytes, number(size)), number(0)));
  return cellsIn(bytes, node.type.pointee);
}

Value Translator::allocate(const Expr &node, const ExprRef &bytes, bool hasZeros) {
  // Go to ERROR if the block is too large for the translation, but might be allocated in reality. If the size depends on input, just let the allocation fail, since smaller values of that input cover its success.
  if (knownValueOf(bytes) || !program.takesInput())
    writer.check(notOf(isBetween(bytes, program.largestBlock(node.type.pointee) + 1, ImpossibleBlockSize - 1)));
  Object &object = objects.allocation(context, node.type.pointee);
  Value pointer = pointers.allocate(object, cellsIn(bytes, node.type.pointee));
  if (hasZeros)
    objects.fill(object, number(0));
  return pointer;
}

void Translator::fill(const Expr &node, const Value &to, const ExprRef &byte, const ExprRef &count) {
  std::optional<int64_t> known = knownValueOf(byte);
  if (!known)
    return writer.abandonTranslation("the filling of memory with a byte that is not constant");
  pointers.checkSpan(to, scalarPointee(program, node), count, /*isWrite=*/true);
  pointers.checkIsArray(to, node.type.pointee, count);
  checkNoWaiters(to, count);
  Flow whole = pointers.fillWhole(to, *known, count);
  forEachCell(node, count, ir::truth(true), [&](const ExprRef &cell, ScalarType type) {
    pointers.checkSpan(movedBy(to, cell), type, number(1), /*isWrite=*/true);
    pointers.store(movedBy(to, cell), type, {{integers.constant(type, filledWith(type, *known))}});
  });
  writer.flow.join(std::move(whole));
}

void Translator::copy(const Expr &node, const Value &to, const Value &from, const ExprRef &count) {
  auto checkBoth = [&](const ExprRef &cell, std::optional<ScalarType> type, const ExprRef &cells) {
    pointers.checkSpan(movedBy(to, cell), type, cells, /*isWrite=*/true);
    pointers.checkSpan(movedBy(from, cell), type, cells, /*isWrite=*/false);
  };
  checkBoth(number(0), scalarPointee(program, node), count);
  for (const Value &pointer : {to, from})
    pointers.checkIsArray(pointer, node.type.pointee, count);
  checkNoWaiters(to, count);
  bool mayOverlap = llvm::any_of(to.targets, [&](int64_t target) { return from.targets.contains(target); });
  ExprRef goesUp = mayOverlap ? isLess(to.expr, from.expr) : ir::truth(true);
  forEachCell(node, count, goesUp, [&](const ExprRef &cell, ScalarType type) {
    checkBoth(cell, type, number(1));
    CellContent held = pointers.load(movedBy(from, cell), type);
    pointers.store(movedBy(to, cell), type, {held.value, writer.snapshot(held.isSet)});
  });
}

void Translator::fillWithString(const Stmt &statement) {
  constexpr ScalarType Character = ScalarType::character();
  Value pointer = value(statement.expr);
  std::optional<int64_t> address = knownValueOf(pointer.expr), extent = knownValueOf(pointers.extent(pointer));
  if (!address || !extent || *extent > MostCopiedCells)
    return writer.abandonTranslation("the arbitrary string in a long or varying array");
  int64_t length = std::max<int64_t>(*extent - cellOf(*address), 1);
  pointers.checkSpan(pointer, Character, number(length), /*isWrite=*/true);
  for (int64_t i = 0; i < length && visit(); ++i) {
    ExprRef letter = i + 1 == length ? number(0) : integers.input(statement.input, Character);
    pointers.store(movedBy(pointer, number(i)), Character, {{letter}});
  }
}

Value Translator::primitive(const Expr &node, llvm::ArrayRef<Value> operands) {
  if (node.constant == IsStrictPrimitive)
    return {number(options.checkUndefined)};
  if (node.constant == IsKnownPrimitive)
    return {number(1)};
  if (node.constant >= FirstFaultPrimitive) {
    writer.check(ir::truth(!options.checkUndefined));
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
  case Primitive::Extent:
    return {bytesIn(pointers.extent(given[0]), program.expr(node.operands[0]).type.pointee)};
  case Primitive::Whole:
    return given[0];
  case Primitive::Gap: {
    ExprRef cells = differenceOf(given[0].expr, given[1].expr);
    return {conditionalOf(isBetween(cells, -4 * MostCells, 4 * MostCells),
                          bytesIn(cells, program.expr(node.operands[0]).type.pointee), number(UnrelatedDistance))};
  }
  case Primitive::Fill:
    fill(node, given[0], given[1].expr, countOf(node, given[2].expr));
    return given[0];
  case Primitive::Copy:
    copy(node, given[0], given[1], countOf(node, given[2].expr));
    return given[0];
  case Primitive::MayReuse:
  case Primitive::Catches:
  case Primitive::Text:
  case Primitive::Put:
    return {};
  case Primitive::Digits:
  case Primitive::Span:
  case Primitive::Real:
    writer.abandonTranslation("the floating point numbers");
  }
  return {};
}

} // namespace tenon::seq::lowering
