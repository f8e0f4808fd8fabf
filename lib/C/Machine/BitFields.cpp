//===- BitFields.cpp - Partially initialized bytes ------------------------===//
//
// A compiler stores a bit field by loading the bytes around it, masking them and storing them again. The neighboring
// bits may be uninitialized, and must stay so. So the operators in this file track which bits are uninitialized. A
// compare-exchange on a struct with padding needs the same tracking.
//
//===----------------------------------------------------------------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::bytecode {

Machine::PartlyInitializedBits Machine::operandAsBits(size_t position, unsigned size) {
  Pieces bytes;
  pieces.split(concretize(operand(position)), size, bytes);
  uint64_t known = 0, unset = 0;
  for (auto [i, piece] : enumerate(bytes)) {
    auto bits = static_cast<uint64_t>(piece.sourceValue.bits);
    if (piece.sourceValue.kind == Kind::Number || piece.sourceValue.kind == Kind::PartlyInitialized)
      known |= (bits & 0xff) << 8 * i;
    else if (piece.sourceValue.kind != Kind::Uninitialized)
      cutOffRun(gapKindForNonNumber(piece.sourceValue));
    unset |= (piece.sourceValue.kind == Kind::Uninitialized       ? 0xff
              : piece.sourceValue.kind == Kind::PartlyInitialized ? bits >> 8
                                                                  : 0)
             << 8 * i;
  }
  return {known, unset};
}

PaddingEffect Machine::compareWithPadding(unsigned size) {
  if (!isUninitialized(operand(0)) && !isUninitialized(operand(1)))
    return PaddingEffect::None;
  PartlyInitializedBits a = operandAsBits(0, size), b = operandAsBits(1, size);
  return (a.valueBits ^ b.valueBits) & ~(a.uninitializedMask | b.uninitializedMask) ? PaddingEffect::DoesNotMatter
                                                                                    : PaddingEffect::DecidesEquality;
}

/// Applies a conversion, or a mask or shift by a number, to a first operand that is partly uninitialized.
Value Machine::computeOnPartlyInitialized(const Instruction &now) {
  int64_t other = now.op == Op::Convert ? 0 : operandAsNumber(1);
  PartlyInitializedBits given = operandAsBits(0, now.operandType.bytes());
  auto apply = [&](Op op, uint64_t bits, int64_t with) {
    int64_t left = Program::normalize(now.operandType, static_cast<int64_t>(bits));
    return static_cast<uint64_t>(op == Op::Convert ? left : WordArithmetic::binary(op, now.type, left, with));
  };
  uint64_t known = apply(now.op, given.valueBits, other);
  uint64_t unset = now.op == Op::BitOr ? apply(Op::BitAnd, given.uninitializedMask, ~other)
                                       : apply(now.op, given.uninitializedMask, other);

  Pieces bytes;
  for (unsigned i = 0; i < now.type.bytes(); ++i) {
    auto mask = static_cast<int64_t>(unset >> 8 * i & 0xff), bits = static_cast<int64_t>(known >> 8 * i & 0xff);
    bytes.push_back({mask == 0      ? Value{lowBytes(bits, 1)}
                     : mask == 0xff ? Value{0, Kind::Uninitialized}
                                    : Value{(bits & ~mask) | mask << 8, Kind::PartlyInitialized}});
  }
  Value result = pieces.join(bytes);
  return result.kind == Kind::Number ? Value{Program::normalize(now.type, result.bits)} : result;
}

} // namespace tenon::seq::bytecode
