//===- BitFields.cpp - Bytes of which only some bits have a value ---------===//
//
// A compiler stores a bit field by loading the bytes around it, masking them and storing them again. The neighbors need
// not have a value then, and must not get one by that. So these operators also keep track of the bits that have none.
//
//===----------------------------------------------------------------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::bytecode {

/// The first operand lacks a value in some of its bits. The operator is a conversion, or a mask or a shift by a number.
Value Machine::computeOnBits(const Instruction &now) {
  int64_t other = now.op == Op::Convert ? 0 : number(1);
  Pieces bytes;
  pieces.split(decide(operand(0)), now.operandType.bytes(), bytes);
  uint64_t known = 0, unset = 0;
  for (auto [i, piece] : enumerate(bytes)) {
    auto bits = static_cast<uint64_t>(piece.whole.bits);
    if (piece.whole.kind == Kind::Number || piece.whole.kind == Kind::Partial)
      known |= (bits & 0xff) << 8 * i;
    else if (piece.whole.kind != Kind::Unset)
      cut(whyNoNumber(piece.whole));
    unset |= (piece.whole.kind == Kind::Unset ? 0xff : piece.whole.kind == Kind::Partial ? bits >> 8 : 0) << 8 * i;
  }

  auto apply = [&](Op op, uint64_t bits, int64_t with) {
    int64_t given = Program::normalize(now.operandType, static_cast<int64_t>(bits));
    return static_cast<uint64_t>(op == Op::Convert ? given : WordArithmetic::binary(op, now.type, given, with));
  };
  known = apply(now.op, known, other);
  unset = now.op == Op::BitOr ? apply(Op::BitAnd, unset, ~other) : apply(now.op, unset, other);

  bytes.clear();
  for (unsigned i = 0; i < now.type.bytes(); ++i) {
    auto mask = static_cast<int64_t>(unset >> 8 * i & 0xff), bits = static_cast<int64_t>(known >> 8 * i & 0xff);
    bytes.push_back({mask == 0      ? Value{lowBytes(bits, 1)}
                     : mask == 0xff ? Value{0, Kind::Unset}
                                    : Value{(bits & ~mask) | mask << 8, Kind::Partial}});
  }
  Value result = pieces.join(bytes);
  return result.kind == Kind::Number ? Value{Program::normalize(now.type, result.bits)} : result;
}

} // namespace tenon::seq::bytecode
