//===- Value.cpp - The bytes of values ------------------------------------===//

#include "tenon/C/Machine/Value.h"

#include "tenon/C/Read/FloatingPoint.h"

using namespace llvm;

namespace tenon::seq::bytecode {

Value toMemoryRepresentation(Value value, ScalarType type, bool isMath) {
  if (value.kind != Value::Kind::Number || isMath)
    return value;
  if (!type.isFloat)
    return {lowBytes(value.bits, type.bytes())};
  if (type.width == 32)
    return {std::bit_cast<int32_t>(static_cast<float>(doubleFromBits(value.bits)))};
  return {value.bits, type.width > 64 && value.bits ? Value::Kind::LongDouble : Value::Kind::Number};
}

void PieceTable::split(Value value, unsigned size, Pieces &pieces) const {
  if (value.kind == Value::Kind::Pieces)
    return pieces.append(piecesOf(value));
  // A mathematical integer that does not fit into `size` bytes cannot be split into numeric bytes. It is split like a
  // pointer instead.
  bool hasBytes = value.kind == Value::Kind::Number && (isIntN(8 * size, value.bits) || isUIntN(8 * size, value.bits));
  for (unsigned i = 0; i < size; ++i)
    if (hasBytes)
      pieces.push_back({{lowBytes(value.bits >> 8 * i, 1)}});
    else if (value.kind == Value::Kind::Uninitialized)
      pieces.push_back({value});
    else
      pieces.push_back({value, static_cast<uint8_t>(size), static_cast<uint8_t>(i)});
}

Value PieceTable::join(ArrayRef<Piece> pieces) {
  Value first = pieces.front().sourceValue;
  bool isWhole = true, isNumber = true;
  uint64_t bits = 0;
  for (auto [i, piece] : enumerate(pieces)) {
    isWhole &= piece.sourceValue == first &&
               (first.kind == Value::Kind::Uninitialized || (piece.size == pieces.size() && piece.position == i));
    isNumber &= piece.sourceValue.kind == Value::Kind::Number && piece.size == 1 && isInt<8>(piece.sourceValue.bits);
    bits |= static_cast<uint64_t>(piece.sourceValue.bits & 0xff) << 8 * i;
  }
  if (isWhole)
    return first;
  if (isNumber)
    return {lowBytes(static_cast<int64_t>(bits), pieces.size())};
  auto [entry, isNew] = indexOfPieces.try_emplace(Pieces(pieces), piecesByIndex.size());
  if (isNew)
    piecesByIndex.push_back(&entry->first);
  return {entry->second, Value::Kind::Pieces};
}

Value PieceTable::extractBytes(Value value, unsigned size, unsigned first, unsigned count) {
  Pieces pieces;
  split(value, size, pieces);
  return join(ArrayRef(pieces).slice(first, count));
}

Value PieceTable::rewrite(Value value, function_ref<Value(Value)> replacement) {
  if (value.kind != Value::Kind::Pieces)
    return replacement(value);
  if (all_of(piecesOf(value), [&](const Piece &piece) { return replacement(piece.sourceValue) == piece.sourceValue; }))
    return value;
  Pieces pieces;
  for (const Piece &piece : piecesOf(value)) {
    Pieces now;
    split(replacement(piece.sourceValue), piece.size, now);
    pieces.push_back(now[piece.position]);
  }
  return join(pieces);
}

void PieceTable::clear() {
  piecesByIndex.clear();
  indexOfPieces.clear();
}

} // namespace tenon::seq::bytecode
