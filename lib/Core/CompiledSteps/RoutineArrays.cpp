//===- RoutineArrays.cpp - The code of elements and assignments -----------===//

#include "RoutineBuilder.h"

using namespace llvm;

namespace tenon {

/// Whether the elements of an array, and its assignment, have routines of their own.
bool RoutineBuilder::isCalled(Term array) {
  const PackedCode::Usage &usage = code.usageOf(array);
  return usage.isShared && usage.weight > LightWeight;
}

RoutineBuilder::Position RoutineBuilder::positionOf(Term index) {
  std::optional<int64_t> constant = constantOf(index);
  return {constant, constant ? 0 : valueOf(index)};
}

RoutineBuilder::Register RoutineBuilder::registerOf(Position position) {
  return position.constant ? load(*position.constant, fresh()) : position.number;
}

void RoutineBuilder::computeSelect(Term array, Term index, Register to) {
  auto length = static_cast<int64_t>(array->sort().length);
  Position position = positionOf(index);
  Edges outside;
  if (position.constant && (*position.constant < 0 || *position.constant >= length)) {
    outside = out.leave();
  } else if (!position.constant && array->op() != TermOp::Variable) {
    outside = out.test({.code = Opcode::IfLessThan, .a = position.number}, false);
    CodeWriter::append(outside, out.test({.code = Opcode::IfLessThan, .a = position.number, .x = length}, true));
  }
  fork(std::move(outside), [&](bool isInside) {
    if (isInside)
      elementInto(array, position, to);
    else
      load(0, to);
  });
}

void RoutineBuilder::elementInto(Term array, Position position, Register to) {
  if (!isCalled(array))
    return computeElement(array, position, to);
  uint32_t routine = code.routineOf(array);
  out.write(
      {.code = Opcode::Call, .to = to, .a = registerOf(position), .b = routine, .x = code.usageOf(array).argument});
}

void RoutineBuilder::readElement(Term variable, Position position, Register to) {
  VariableId id = variable->variable();
  auto length = static_cast<int64_t>(variable->sort().length);
  if (id >= FirstInput)
    out.write({.code = Opcode::InputElement, .to = to, .a = registerOf(position), .b = inputOf(variable), .x = length});
  else if (layout.isListed(id))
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
  if (code.usageOf(array).isTooHard)
    return out.write({.code = Opcode::GiveUp, .to = to});
  ArrayRef<Term> parts = array->operands();
  switch (array->op()) {
  case TermOp::Variable:
    return readElement(array, position, to);
  case TermOp::Fill:
    return valueInto(parts[0], to);
  case TermOp::Tabulate:
    return withIndex(parts[0], [&] {
      setIndex(parts[0], registerOf(position));
      valueInto(parts[1], to);
    });
  case TermOp::IfThenElse:
    return fork(require(parts[0], true), [&](bool holds) { elementInto(parts[holds ? 1 : 2], position, to); });
  default:
    assert(array->op() == TermOp::Store);
    return fork(requireSame(position, positionOf(parts[1])), [&](bool isStored) {
      return isStored ? valueInto(parts[2], to) : elementInto(parts[0], position, to);
    });
  }
}

RoutineBuilder::Edges RoutineBuilder::requireSame(Position one, Position other) {
  if (one.constant && other.constant)
    return one.constant == other.constant ? Edges() : out.leave();
  if (one.constant)
    std::swap(one, other);
  if (other.constant)
    return out.test({.code = Opcode::IfEqualTo, .a = one.number, .x = *other.constant}, true);
  return out.test({.code = Opcode::IfEqual, .a = one.number, .b = other.number}, true);
}

RoutineBuilder::Edges RoutineBuilder::requireSameElements(Term left, Term right) {
  Edges differing;
  forEachPosition(left, 0, [&](Position position) {
    Register one = fresh(), other = fresh();
    elementInto(left, position, one);
    elementInto(right, position, other);
    differing = out.test({.code = Opcode::IfEqual, .a = one, .b = other}, true);
  });
  return differing;
}

void RoutineBuilder::writeElement(VariableId variable, Register position, Register value) {
  bool isListed = layout.isListed(variable);
  out.write({.code = isListed ? Opcode::WriteFlag : Opcode::WriteElement,
             .a = value,
             .b = position,
             .x = static_cast<int64_t>(layout.rows.size(variable)),
             .y = static_cast<int64_t>(isListed ? variable : layout.rows.offset(variable))});
}

void RoutineBuilder::assignElement(VariableId variable, Position position, Term value) {
  if (layout.isListed(variable) ||
      static_cast<uint64_t>(position.constant.value_or(-1)) >= layout.rows.size(variable)) {
    Register number = registerOf(position);
    return writeElement(variable, number, valueOf(value));
  }
  auto cell = static_cast<uint32_t>(layout.rows.offset(variable) + *position.constant);
  const BitField &field = layout.cells[cell];
  if (std::optional<int64_t> constant = constantOf(value); constant && field.domain.contains(value->constant()))
    out.write({.code = Opcode::WriteBits,
               .b = field.word,
               .x = static_cast<int64_t>(field.mask),
               .y = (*constant - field.domain.low) << field.shift});
  else
    out.write({.code = Opcode::WriteCell, .a = valueOf(value), .b = cell});
}

void RoutineBuilder::assignPart(VariableId variable, Term array) {
  if (isCalled(array))
    out.write({.code = Opcode::Call, .b = code.assignmentOf(variable, array)});
  else
    assign(variable, array);
}

/// Most assignments to an array change a few elements, for which the others need not be looked at.
void RoutineBuilder::assign(VariableId variable, Term value) {
  ArrayRef<Term> parts = value->operands();
  if (code.usageOf(value).isTooHard)
    return out.write({.code = Opcode::GiveUp});
  if (value->op() == TermOp::Variable && value->variable() == variable)
    return;
  if (value->sort().kind != SortKind::Array)
    return assignElement(variable, {0}, value);
  if (value->op() == TermOp::IfThenElse)
    return fork(require(parts[0], true), [&](bool holds) { assignPart(variable, parts[holds ? 1 : 2]); });
  if (value->op() == TermOp::Store) {
    assignPart(variable, parts[0]);
    return assignElement(variable, positionOf(parts[1]), parts[2]);
  }
  bool isSet = layout.flags[variable].length != 0;
  if (isSet)
    out.write({.code = Opcode::ClearFlags, .y = variable});
  forEachPosition(value, isSet ? code.scanOfMembers(value) : 0, [&](Position position) {
    Register element = fresh();
    computeElement(value, position, element);
    writeElement(variable, position.number, element);
  });
}

} // namespace tenon
