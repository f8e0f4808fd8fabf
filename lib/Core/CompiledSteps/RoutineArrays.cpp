//===- RoutineArrays.cpp - Compiling array elements -----------------------===//

#include "RoutineBuilder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns true if an array term is shared and large, so that separate routines compute its elements and assign it.
bool RoutineBuilder::needsArrayRoutine(Term array) {
  const PackedCode::TermInfo &usage = code.infoOf(array);
  return usage.isShared && usage.instructionEstimate > tuning::MaxInlinedTermInstructions;
}

RoutineBuilder::Position RoutineBuilder::positionOf(Term index) {
  std::optional<int64_t> constant = constantOf(index);
  return {constant, constant ? 0 : emitValue(index)};
}

RoutineBuilder::Register RoutineBuilder::registerOf(Position position) {
  return position.constant ? emitConstant(*position.constant, newRegister()) : position.indexRegister;
}

RoutineBuilder::Position RoutineBuilder::emitShiftedPosition(Position position, Term shift) {
  std::optional<int64_t> known = constantOf(shift);
  if (known == 0)
    return position;
  Register sum = newRegister();
  if (known)
    out.write({.code = Opcode::Scale, .to = sum, .a = registerOf(position), .x = 1, .y = *known});
  else
    out.write({.code = Opcode::ScaleAndAdd, .to = sum, .a = registerOf(position), .b = emitValue(shift), .x = 1});
  return {std::nullopt, sum};
}

RoutineBuilder::Edges RoutineBuilder::emitInCopyRangeTest(const CopyParts &copy, Position position) {
  Register offset = newRegister();
  out.write({.code = Opcode::ScaleAndAdd, .to = offset, .a = emitValue(copy.at), .b = registerOf(position), .x = -1});
  Edges outside = out.writeTest({.code = Opcode::IfLessConstant, .a = offset}, false);
  CodeWriter::appendEdges(outside,
                          out.writeTest({.code = Opcode::IfLess, .a = offset, .b = emitValue(copy.count)}, true));
  return outside;
}

/// Emits code that loads an array element into `to`, or 0 if the position is outside the array.
void RoutineBuilder::emitCheckedElement(Term array, Position position, Register to) {
  auto length = static_cast<int64_t>(array->sort().length);
  Edges outside;
  if (position.constant && (*position.constant < 0 || *position.constant >= length)) {
    outside = out.detachEdges();
  } else if (!position.constant && !is_contained({TermOp::Variable, TermOp::Index, TermOp::Result}, array->op())) {
    outside = out.writeTest({.code = Opcode::IfLessConstant, .a = position.indexRegister}, false);
    CodeWriter::appendEdges(
        outside, out.writeTest({.code = Opcode::IfLessConstant, .a = position.indexRegister, .x = length}, true));
  }
  emitBranches(std::move(outside), [&](bool isInside) {
    if (isInside)
      emitElement(array, position, to);
    else
      emitConstant(0, to);
  });
}

void RoutineBuilder::emitElement(Term array, Position position, Register to) {
  if (!needsArrayRoutine(array))
    return emitInlinedElement(array, position, to);
  uint32_t routine = code.routineOf(array);
  out.write(
      {.code = Opcode::Call, .to = to, .a = registerOf(position), .b = routine, .x = code.infoOf(array).valueRegister});
}

void RoutineBuilder::emitVariableElement(Term variable, Position position, Register to) {
  VariableId id = variable->variable();
  auto length = static_cast<int64_t>(variable->sort().length);
  if (id >= FirstInput)
    out.write(
        {.code = Opcode::InputElement, .to = to, .a = registerOf(position), .b = inputOffsetOf(variable), .x = length});
  else if (layout.isStoredAsList(id))
    out.write({.code = Opcode::ReadSparseSetElement, .to = to, .a = registerOf(position), .b = id, .x = length});
  else if (position.constant)
    emitFieldRead(layout.fieldsOf(id)[*position.constant], to);
  else
    out.write({.code = Opcode::ReadElement,
               .to = to,
               .a = position.indexRegister,
               .b = static_cast<uint32_t>(layout.rowLayout.offset(id)),
               .x = length});
}

void RoutineBuilder::emitInlinedElement(Term array, Position position, Register to) {
  if (code.infoOf(array).needsExactEval)
    return out.write({.code = Opcode::GiveUp, .to = to});
  ArrayRef<Term> parts = array->operands();
  switch (array->op()) {
  case TermOp::Variable:
    return emitVariableElement(array, position, to);
  case TermOp::Index:
  case TermOp::Result: {
    Register buffer = loopCarriedRegisterOf(array);
    return out.write({.code = Opcode::BufferElement,
                      .to = to,
                      .a = registerOf(position),
                      .b = buffer,
                      .x = static_cast<int64_t>(array->sort().length)});
  }
  case TermOp::Copy: {
    CopyParts copy(array);
    return emitBranches(emitInCopyRangeTest(copy, position), [&](bool isCopied) {
      if (isCopied)
        emitCheckedElement(copy.source, emitShiftedPosition(position, copy.shift), to);
      else
        emitElement(copy.array, position, to);
    });
  }
  case TermOp::Fill:
    return emitValueInto(parts[0], to);
  case TermOp::Tabulate:
    return emitInIndexScope(parts[0], [&] {
      setIndex(parts[0], registerOf(position));
      emitValueInto(parts[1], to);
    });
  case TermOp::IfThenElse:
    return emitBranches(emitTest(parts[0], true), [&](bool holds) { emitElement(parts[holds ? 1 : 2], position, to); });
  default:
    assert(array->op() == TermOp::Store);
    return emitBranches(emitSamePositionTest(position, positionOf(parts[1])), [&](bool isStored) {
      return isStored ? emitValueInto(parts[2], to) : emitElement(parts[0], position, to);
    });
  }
}

RoutineBuilder::Edges RoutineBuilder::emitSamePositionTest(Position one, Position other) {
  if (one.constant && other.constant)
    return one.constant == other.constant ? Edges() : out.detachEdges();
  if (one.constant)
    std::swap(one, other);
  if (other.constant)
    return out.writeTest({.code = Opcode::IfEqualConstant, .a = one.indexRegister, .x = *other.constant}, true);
  return out.writeTest({.code = Opcode::IfEqual, .a = one.indexRegister, .b = other.indexRegister}, true);
}

RoutineBuilder::Edges RoutineBuilder::emitArrayEqualityTest(Term left, Term right) {
  Edges differing;
  emitLoopOverArray(left, 0, [&](Position position) {
    Register one = newRegister(), other = newRegister();
    emitElement(left, position, one);
    emitElement(right, position, other);
    differing = out.writeTest({.code = Opcode::IfEqual, .a = one, .b = other}, true);
  });
  return differing;
}

} // namespace tenon
