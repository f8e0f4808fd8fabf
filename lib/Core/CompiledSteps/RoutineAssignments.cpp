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
  bool isCell = !target.isBuffer && !layout.isStoredAsList(target.number);
  out.write({.code = isCell            ? Opcode::WriteElement
                     : target.isBuffer ? Opcode::BufferStores
                                       : Opcode::WriteFlag,
             .a = value,
             .b = position,
             .x = static_cast<int64_t>(std::max<uint64_t>(array.length, 1)),
             .y = static_cast<int64_t>(isCell ? layout.rows.offset(target.number) : target.number)});
}

void RoutineBuilder::assignElement(Target target, const Sort &array, Position position, Term value) {
  if (target.isBuffer || layout.isStoredAsList(target.number) ||
      static_cast<uint64_t>(position.constant.value_or(-1)) >= layout.rows.size(target.number)) {
    Register number = registerOf(position);
    return writeElement(target, array, number, valueOf(value));
  }
  auto cell = static_cast<uint32_t>(layout.rows.offset(target.number) + *position.constant);
  const BitField &field = layout.cells[cell];
  if (std::optional<int64_t> constant = constantOf(value); constant && field.domain.contains(value->constant()))
    out.write({.code = Opcode::WriteBits,
               .b = field.word,
               .x = static_cast<int64_t>(field.mask),
               .y = (*constant - field.domain.low) << field.shift});
  else
    out.write({.code = Opcode::WriteCell, .a = valueOf(value), .b = cell});
}

void RoutineBuilder::assignPart(Target target, Term array) {
  if (needsArrayRoutine(array))
    out.write({.code = Opcode::Call, .b = code.assignmentOf(target, array)});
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
  for (const BitField &field : layout.cellsOf(variable)) {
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
  assignPart(target, parts.array);
  Register at = valueOf(parts.at), count = valueOf(parts.count);
  if (parts.source == parts.array)
    return out.write({.code = target.isBuffer ? Opcode::BufferMoves : Opcode::MoveCells,
                      .to = valueOf(parts.shift),
                      .a = at,
                      .b = count,
                      .x = length,
                      .y = target.number});
  Register from = newRegister(), last = newRegister();
  out.write({.code = Opcode::ScaleAndAdd, .to = last, .a = at, .b = count, .x = 1, .y = -1});
  out.write(
      {.code = Opcode::Operate, .op = TermOp::Minimum, .to = last, .a = last, .b = load(length - 1, newRegister())});
  out.write({.code = Opcode::Operate, .op = TermOp::Maximum, .to = from, .a = at, .b = load(0, newRegister())});
  forEachFrom(from, last, 0, [&](Position position) {
    Register element = newRegister();
    selectInto(parts.source, shifted(position, parts.shift), element);
    writeElement(target, copy->sort(), position.number, element);
  });
}

/// Returns the position from which assigning `array` cannot change the variable, because from there on both are unused
/// and hold the same padding value.
static int64_t endOfChanges(const PackedLayout &layout, VariableId variable, Term array) {
  if (array->op() == TermOp::Variable && array->variable() < FirstInput)
    if (const PackedLayout::Room &own = layout.rooms[variable], &other = layout.rooms[array->variable()];
        own.padding == other.padding)
      return std::max(own.end, other.end);
  return static_cast<int64_t>(array->sort().length);
}

/// Emits the assignment of an array that is not a Store, Copy or conditional, so that any element may change.
void RoutineBuilder::assignWhole(Target target, Term array) {
  if (array->op() == TermOp::Index || array->op() == TermOp::Result)
    return out.write({.code = target.isBuffer ? Opcode::BufferCopies : Opcode::WriteBuffer,
                      .a = carriedValueOf(array),
                      .y = target.number});
  if (target.isBuffer && array->op() == TermOp::Variable && array->variable() < FirstInput)
    return out.write({.code = Opcode::BufferLoads, .b = array->variable(), .y = target.number});
  if (target.isBuffer && array->op() == TermOp::Fill)
    return out.write({.code = Opcode::BufferFills, .a = valueOf(array->operand(0)), .y = target.number});
  if (!target.isBuffer && fillWithConstant(target.number, array))
    return;
  bool isSet = target.isBuffer ? array->sort().element == SortKind::Bool : layout.flags[target.number].length != 0;
  if (target.isBuffer)
    out.write({.code = Opcode::BufferFills, .a = load(0, newRegister()), .y = target.number});
  else if (isSet)
    out.write({.code = Opcode::ClearFlags, .y = target.number});
  int64_t end =
      target.isBuffer ? static_cast<int64_t>(array->sort().length) : endOfChanges(layout, target.number, array);
  Register from = load(0, newRegister()), last = load(end - 1, newRegister());
  forEachFrom(from, last, isSet ? code.scanOfMembers(array) : 0, [&](Position position) {
    Register element = newRegister();
    computeElement(array, position, element);
    writeElement(target, array->sort(), position.number, element);
  });
}

/// Emits the assignment of a value to the target. If that is a variable, it must still have its old value in the
/// successor.
void RoutineBuilder::assign(Target target, Term value) {
  ArrayRef<Term> parts = value->operands();
  if (code.infoOf(value).needsExactEval)
    return out.write({.code = Opcode::GiveUp});
  if (!target.isBuffer && value->op() == TermOp::Variable && value->variable() == target.number)
    return;
  if (value->sort().kind != SortKind::Array)
    return assignElement(target, value->sort(), {0}, value);
  switch (value->op()) {
  case TermOp::IfThenElse:
    return emitBranches(require(parts[0], true), [&](bool holds) { assignPart(target, parts[holds ? 1 : 2]); });
  case TermOp::Store:
    assignPart(target, parts[0]);
    return assignElement(target, value->sort(), positionOf(parts[1]), parts[2]);
  case TermOp::Copy:
    return assignCopy(target, value);
  default:
    assignWhole(target, value);
  }
}

} // namespace tenon
