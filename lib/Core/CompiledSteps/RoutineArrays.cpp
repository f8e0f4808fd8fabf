//===- RoutineArrays.cpp - Compiling array elements -----------------------===//

#include "RoutineBuilder.h"

using namespace llvm;

namespace tenon {

/// Returns true if an array term is shared and large, so that separate routines compute its elements and assign it.
bool RoutineBuilder::needsArrayRoutine(Term array) {
  const PackedCode::TermInfo &usage = code.infoOf(array);
  return usage.isShared && usage.weight > MaxInlineWeight;
}

RoutineBuilder::Position RoutineBuilder::positionOf(Term index) {
  std::optional<int64_t> constant = constantOf(index);
  return {constant, constant ? 0 : valueOf(index)};
}

RoutineBuilder::Register RoutineBuilder::registerOf(Position position) {
  return position.constant ? load(*position.constant, newRegister()) : position.number;
}

RoutineBuilder::Position RoutineBuilder::shifted(Position position, Term shift) {
  std::optional<int64_t> known = constantOf(shift);
  if (known == 0)
    return position;
  Register sum = newRegister();
  if (known)
    out.write({.code = Opcode::Scale, .to = sum, .a = registerOf(position), .x = 1, .y = *known});
  else
    out.write({.code = Opcode::ScaleAndAdd, .to = sum, .a = registerOf(position), .b = valueOf(shift), .x = 1});
  return {std::nullopt, sum};
}

RoutineBuilder::Edges RoutineBuilder::requireCopied(const CopyParts &copy, Position position) {
  Register offset = newRegister();
  out.write({.code = Opcode::ScaleAndAdd, .to = offset, .a = valueOf(copy.at), .b = registerOf(position), .x = -1});
  Edges outside = out.test({.code = Opcode::IfLessThan, .a = offset}, false);
  CodeWriter::append(outside, out.test({.code = Opcode::IfLess, .a = offset, .b = valueOf(copy.count)}, true));
  return outside;
}

/// Emits code that loads an array element into `to`, or 0 if the position is outside the array.
void RoutineBuilder::selectInto(Term array, Position position, Register to) {
  auto length = static_cast<int64_t>(array->sort().length);
  Edges outside;
  if (position.constant && (*position.constant < 0 || *position.constant >= length)) {
    outside = out.detachEdges();
  } else if (!position.constant && !is_contained({TermOp::Variable, TermOp::Index, TermOp::Result}, array->op())) {
    outside = out.test({.code = Opcode::IfLessThan, .a = position.number}, false);
    CodeWriter::append(outside, out.test({.code = Opcode::IfLessThan, .a = position.number, .x = length}, true));
  }
  emitBranches(std::move(outside), [&](bool isInside) {
    if (isInside)
      elementInto(array, position, to);
    else
      load(0, to);
  });
}

void RoutineBuilder::elementInto(Term array, Position position, Register to) {
  if (!needsArrayRoutine(array))
    return computeElement(array, position, to);
  uint32_t routine = code.routineOf(array);
  out.write(
      {.code = Opcode::Call, .to = to, .a = registerOf(position), .b = routine, .x = code.infoOf(array).argument});
}

void RoutineBuilder::readElement(Term variable, Position position, Register to) {
  VariableId id = variable->variable();
  auto length = static_cast<int64_t>(variable->sort().length);
  if (id >= FirstInput)
    out.write({.code = Opcode::InputElement, .to = to, .a = registerOf(position), .b = inputOf(variable), .x = length});
  else if (layout.isStoredAsList(id))
    out.write({.code = Opcode::ListedFlag, .to = to, .a = registerOf(position), .b = id, .x = length});
  else if (position.constant)
    read(layout.cellsOf(id)[*position.constant], to);
  else
    out.write({.code = Opcode::Element,
               .to = to,
               .a = position.number,
               .b = static_cast<uint32_t>(layout.rows.offset(id)),
               .x = length});
}

void RoutineBuilder::computeElement(Term array, Position position, Register to) {
  if (code.infoOf(array).needsExactEval)
    return out.write({.code = Opcode::GiveUp, .to = to});
  ArrayRef<Term> parts = array->operands();
  switch (array->op()) {
  case TermOp::Variable:
    return readElement(array, position, to);
  case TermOp::Index:
  case TermOp::Result: {
    Register buffer = carriedValueOf(array);
    return out.write({.code = Opcode::BufferElement,
                      .to = to,
                      .a = registerOf(position),
                      .b = buffer,
                      .x = static_cast<int64_t>(array->sort().length)});
  }
  case TermOp::Copy: {
    CopyParts copy(array);
    return emitBranches(requireCopied(copy, position), [&](bool isCopied) {
      if (isCopied)
        selectInto(copy.source, shifted(position, copy.shift), to);
      else
        elementInto(copy.array, position, to);
    });
  }
  case TermOp::Fill:
    return valueInto(parts[0], to);
  case TermOp::Tabulate:
    return withIndices(parts[0], [&] {
      setIndex(parts[0], registerOf(position));
      valueInto(parts[1], to);
    });
  case TermOp::IfThenElse:
    return emitBranches(require(parts[0], true), [&](bool holds) { elementInto(parts[holds ? 1 : 2], position, to); });
  default:
    assert(array->op() == TermOp::Store);
    return emitBranches(requireSamePosition(position, positionOf(parts[1])), [&](bool isStored) {
      return isStored ? valueInto(parts[2], to) : elementInto(parts[0], position, to);
    });
  }
}

RoutineBuilder::Edges RoutineBuilder::requireSamePosition(Position one, Position other) {
  if (one.constant && other.constant)
    return one.constant == other.constant ? Edges() : out.detachEdges();
  if (one.constant)
    std::swap(one, other);
  if (other.constant)
    return out.test({.code = Opcode::IfEqualTo, .a = one.number, .x = *other.constant}, true);
  return out.test({.code = Opcode::IfEqual, .a = one.number, .b = other.number}, true);
}

RoutineBuilder::Edges RoutineBuilder::requireSameElements(Term left, Term right) {
  Edges differing;
  forEachPosition(left, 0, [&](Position position) {
    Register one = newRegister(), other = newRegister();
    elementInto(left, position, one);
    elementInto(right, position, other);
    differing = out.test({.code = Opcode::IfEqual, .a = one, .b = other}, true);
  });
  return differing;
}

} // namespace tenon
