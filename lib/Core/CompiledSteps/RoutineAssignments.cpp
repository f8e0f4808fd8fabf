//===- RoutineAssignments.cpp - Compiling assignments ---------------------===//
//
// Most assignments to an array change a few elements, so the code need not touch the others.
//
//===----------------------------------------------------------------------===//

#include "RoutineBuilder.h"

#include <map>

using namespace llvm;

namespace tenon {

void RoutineBuilder::writeElement(Target target, const Sort &array, Register position, Register value) {
  bool isCell = !target.isBuffer && !layout.isStoredAsList(target.variableOrBuffer);
  out.write(
      {.code = isCell            ? Opcode::WriteElement
               : target.isBuffer ? Opcode::StoreInBuffer
                                 : Opcode::WriteSparseSetElement,
       .a = value,
       .b = position,
       .x = static_cast<int64_t>(std::max<uint64_t>(array.length, 1)),
       .y = static_cast<int64_t>(isCell ? layout.rowLayout.offset(target.variableOrBuffer) : target.variableOrBuffer)});
}

void RoutineBuilder::assignElement(Target target, const Sort &array, Position position, Term value) {
  if (target.isBuffer || layout.isStoredAsList(target.variableOrBuffer) ||
      static_cast<uint64_t>(position.constant.value_or(-1)) >= layout.rowLayout.size(target.variableOrBuffer)) {
    Register number = registerOf(position);
    return writeElement(target, array, number, emitValue(value));
  }
  auto cell = static_cast<uint32_t>(layout.rowLayout.offset(target.variableOrBuffer) + *position.constant);
  const BitField &field = layout.scalarFields[cell];
  if (std::optional<int64_t> constant = constantOf(value); constant && field.domain.contains(value->constant()))
    out.write({.code = Opcode::WriteBits,
               .b = field.word,
               .x = static_cast<int64_t>(field.mask),
               .y = (*constant - field.domain.low) << field.shift});
  else
    out.write({.code = Opcode::WriteField, .a = emitValue(value), .b = cell});
}

void RoutineBuilder::assignInlineOrByCall(Target target, Term array) {
  if (needsArrayRoutine(array))
    out.write({.code = Opcode::Call, .b = code.assignmentRoutineOf(target, array)});
  else
    assign(target, array);
}

/// Emits whole-word writes if the array is filled with one constant that fits all fields of the variable. Returns false
/// if it is not.
bool RoutineBuilder::fillWithConstant(VariableId variable, Term array) {
  std::optional<int64_t> constant = array->op() == TermOp::Fill ? constantOf(array->operand(0)) : std::nullopt;
  if (!constant || layout.isStoredAsList(variable))
    return false;
  std::map<uint32_t, std::pair<uint64_t, uint64_t>> words;
  for (const BitField &field : layout.fieldsOf(variable)) {
    if (*constant < field.domain.low || *constant > field.domain.high)
      return false;
    if (field.mask != 0) {
      words[field.word].first |= field.mask;
      words[field.word].second |= static_cast<uint64_t>(*constant - field.domain.low) << field.shift;
    }
  }
  for (auto [word, bits] : words)
    out.write({.code = Opcode::WriteBits,
               .b = word,
               .x = static_cast<int64_t>(bits.first),
               .y = static_cast<int64_t>(bits.second)});
  return true;
}

void RoutineBuilder::assignCopy(Target target, Term copy) {
  CopyParts parts(copy);
  auto length = static_cast<int64_t>(copy->sort().length);
  assignInlineOrByCall(target, parts.array);
  Register at = emitValue(parts.at), count = emitValue(parts.count);
  if (parts.source == parts.array)
    return out.write({.code = target.isBuffer ? Opcode::MoveInBuffer : Opcode::MoveElements,
                      .to = emitValue(parts.shift),
                      .a = at,
                      .b = count,
                      .x = length,
                      .y = target.variableOrBuffer});
  Register from = newRegister(), last = newRegister();
  out.write({.code = Opcode::ScaleAndAdd, .to = last, .a = at, .b = count, .x = 1, .y = -1});
  out.write({.code = Opcode::ApplyOperator,
             .op = TermOp::Minimum,
             .to = last,
             .a = last,
             .b = emitConstant(length - 1, newRegister())});
  out.write(
      {.code = Opcode::ApplyOperator, .op = TermOp::Maximum, .to = from, .a = at, .b = emitConstant(0, newRegister())});
  emitLoopOverRange(from, last, 0, [&](Position position) {
    Register element = newRegister();
    emitCheckedElement(parts.source, emitShiftedPosition(position, parts.shift), element);
    writeElement(target, copy->sort(), position.indexRegister, element);
  });
}

/// Returns the position from which assigning `array` cannot change the variable, because from there on both are unused
/// and hold the same padding value.
static int64_t endOfChanges(const PackedLayout &layout, VariableId variable, Term array) {
  if (array->op() == TermOp::Variable && array->variable() < FirstInput)
    if (const PackedLayout::VariableStorage &own = layout.variableStorage[variable],
        &other = layout.variableStorage[array->variable()];
        own.padding == other.padding)
      return std::max(own.storedLength, other.storedLength);
  return static_cast<int64_t>(array->sort().length);
}

/// Emits the assignment of an array that is not a Store, Copy or conditional, so that any element may change.
void RoutineBuilder::assignWholeArray(Target target, Term array) {
  if (array->op() == TermOp::Index || array->op() == TermOp::Result)
    return out.write({.code = target.isBuffer ? Opcode::CopyBuffer : Opcode::WriteBuffer,
                      .a = loopCarriedRegisterOf(array),
                      .y = target.variableOrBuffer});
  if (target.isBuffer && array->op() == TermOp::Variable && array->variable() < FirstInput)
    return out.write({.code = Opcode::LoadBuffer, .b = array->variable(), .y = target.variableOrBuffer});
  if (target.isBuffer && array->op() == TermOp::Fill)
    return out.write({.code = Opcode::FillBuffer, .a = emitValue(array->operand(0)), .y = target.variableOrBuffer});
  if (!target.isBuffer && fillWithConstant(target.variableOrBuffer, array))
    return;
  bool isSet = target.isBuffer ? array->sort().element == SortKind::Bool
                               : layout.bitSetOfVariable[target.variableOrBuffer].length != 0;
  if (target.isBuffer)
    out.write({.code = Opcode::FillBuffer, .a = emitConstant(0, newRegister()), .y = target.variableOrBuffer});
  else if (isSet)
    out.write({.code = Opcode::ClearSet, .y = target.variableOrBuffer});
  int64_t end = target.isBuffer ? static_cast<int64_t>(array->sort().length)
                                : endOfChanges(layout, target.variableOrBuffer, array);
  Register from = emitConstant(0, newRegister()), last = emitConstant(end - 1, newRegister());
  emitLoopOverRange(from, last, isSet ? code.scanOfTrueElements(array) : 0, [&](Position position) {
    Register element = newRegister();
    emitInlinedElement(array, position, element);
    writeElement(target, array->sort(), position.indexRegister, element);
  });
}

/// Emits the assignment of a value to the target. If that is a variable, it must still have its old value in the
/// successor.
void RoutineBuilder::assign(Target target, Term value) {
  ArrayRef<Term> parts = value->operands();
  if (code.infoOf(value).needsExactEval)
    return out.write({.code = Opcode::GiveUp});
  if (!target.isBuffer && value->op() == TermOp::Variable && value->variable() == target.variableOrBuffer)
    return;
  if (value->sort().kind != SortKind::Array)
    return assignElement(target, value->sort(), {0}, value);
  switch (value->op()) {
  case TermOp::IfThenElse:
    return emitBranches(emitTest(parts[0], true),
                        [&](bool holds) { assignInlineOrByCall(target, parts[holds ? 1 : 2]); });
  case TermOp::Store:
    assignInlineOrByCall(target, parts[0]);
    return assignElement(target, value->sort(), positionOf(parts[1]), parts[2]);
  case TermOp::Copy:
    return assignCopy(target, value);
  default:
    assignWholeArray(target, value);
  }
}

} // namespace tenon
