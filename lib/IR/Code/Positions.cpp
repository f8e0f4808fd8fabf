//===- Positions.cpp - Numbering the values of a type ---------------------===//

#include "tenon/IR/Code/Positions.h"

#include "Sequences.h"

using namespace llvm;

namespace tenon::ir {

ExprRef flatPosition(const DynamicAPInt &length, const ExprRef &row, const ExprRef &offset) {
  ExprRef start = length == 1 ? row : foldIfConstant(binary(Op::Multiply, number(length), row));
  return start->isConstantBool(false)    ? offset
         : offset->isConstantBool(false) ? start
                                         : foldIfConstant(binary(Op::Add, start, offset));
}

ExprRef digitOf(const ExprRef &position, const DynamicAPInt &stride, const DynamicAPInt &count) {
  if (count == 1)
    return number(0);
  ExprRef rest = stride == 1 ? position : binary(Op::Divide, position, number(stride));
  return foldIfConstant(rest->bounds && rest->bounds->high < count ? rest : binary(Op::Remainder, rest, number(count)));
}

static ExprRef decodeValue(DataType type, const ExprRef &position, DynamicAPInt &stride);

/// Returns the value with this position among the values of one variant: one tag of a union, or one length of a list.
static ExprRef decodeVariant(DataType type, uint32_t variant, const ExprRef &position) {
  DynamicAPInt stride(1);
  std::vector<ExprRef> parts(type.slotCount() + 1, literal(type.part(0), {Rational(DynamicAPInt(variant))}));
  for (uint32_t slot = type.slotCount(); slot-- > 0;)
    parts[slot + 1] = type.variantUsesSlot(variant, slot) ? decodeValue(type.slot(slot), position, stride)
                                                          : literalNearestZero(type.slot(slot));
  if (type.isSequence())
    return sequenceOf(type, parts.front(), make({Op::Aggregate, type.part(1), {parts.begin() + 1, parts.end()}}));
  return make({Op::Aggregate, type, std::move(parts)});
}

/// Decodes a value of a finite type from one digit of the mixed-radix number `position`. `stride` is the digit's
/// weight, and is advanced to that of the next digit.
static ExprRef decodeValue(DataType type, const ExprRef &position, DynamicAPInt &stride) {
  if (!type.isScalar() && !type.hasVariants()) {
    std::vector<ExprRef> parts(type.partCount());
    for (uint32_t part = type.partCount(); part-- > 0;)
      parts[part] = decodeValue(type.part(part), position, stride);
    return make({Op::Aggregate, type, std::move(parts)});
  }
  ExprRef digit = digitOf(position, std::exchange(stride, stride * type.valueCount()), type.valueCount());
  if (type.hasVariants()) {
    ExprRef value = decodeVariant(type, 0, digit);
    for (uint32_t variant : seq(1U, type.variantCount())) {
      // Compute `digit - first` modulo `count` by adding a nonnegative number, so that the result's bounds are not
      // negative.
      DynamicAPInt first = type.firstPositionOfVariant(variant),
                   count = type.firstPositionOfVariant(variant + 1) - first;
      ExprRef within = flatPosition(DynamicAPInt(1), digit, number(mod(-first, count)));
      if (digit->bounds && digit->bounds->low >= first)
        value = decodeVariant(type, variant, foldIfConstant(binary(Op::Subtract, digit, number(first))));
      else if (!digit->bounds || digit->bounds->high >= first)
        value = conditionalOf(binary(Op::Less, digit, number(first)), value, decodeVariant(type, variant, within));
    }
    return value;
  }
  if (type.is(DataType::Kind::Range))
    return flatPosition(DynamicAPInt(1), number(type.low()), digit);
  return type == DataType::boolean() ? binary(Op::Equal, digit, number(1))
                                     : make({type.isEnum() ? Op::ToEnum : Op::ToBits, type, {digit}});
}

ExprRef valueAtPosition(DataType type, const ExprRef &position) {
  DynamicAPInt stride(1);
  return decodeValue(type, position, stride);
}

/// Encodes a value as mixed-radix digits, and appends them to `position`. This is the inverse of decodeValue().
static ExprRef encodeValue(DataType type, ArrayRef<ExprRef> scalars, ExprRef position) {
  if (!type.isScalar() && !type.hasVariants()) {
    for (uint32_t part : seq(type.partCount()))
      position = encodeValue(type.part(part), scalars.drop_front(type.offsetOf(part)), position);
    return position;
  }
  ExprRef first = ordinalOf(scalars.front());
  ExprRef digit = type.low() == 0 ? first : binary(Op::Subtract, first, number(type.low()));
  for (uint32_t variant : seq(type.variantCount())) {
    ExprRef own = number(0);
    for (uint32_t slot : seq(type.slotCount()))
      if (type.variantUsesSlot(variant, slot))
        own = encodeValue(type.slot(slot), scalars.drop_front(type.offsetOfSlot(slot)), own);
    own = flatPosition(DynamicAPInt(1), own, number(type.firstPositionOfVariant(variant)));
    digit = variant == 0 ? own : conditionalOf(binary(Op::Equal, first, number(variant)), own, digit);
  }
  return flatPosition(type.valueCount(), position, foldIfConstant(digit));
}

ExprRef positionOfScalars(DataType type, ArrayRef<ExprRef> scalars) {
  return encodeValue(type, scalars, number(0));
}

} // namespace tenon::ir
