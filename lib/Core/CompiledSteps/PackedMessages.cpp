//===- PackedMessages.cpp - Reading the message of a packed step ----------===//

#include "PackedMessages.h"

#include "tenon/IR/Code/LongMessages.h"
#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

void MessageReader::appendKey(SmallVectorImpl<char> &bytes) {
  size_t start = bytes.size();
  auto append = [&](size_t, uint64_t, int64_t number) {
    bytes.append(reinterpret_cast<const char *>(&number), reinterpret_cast<const char *>(&number + 1));
  };
  if (!partTypes.empty()) {
    bytes.push_back('#');
    if (forEachUsedScalar(append))
      return;
  }
  bytes.truncate(start);
  for (PackedCode::CompiledTerm value : messageTerms)
    machine.appendKey(value, bytes);
}

std::vector<DataValue> MessageReader::values() {
  std::vector<DataValue> message;
  if (!partTypes.empty()) {
    for (auto [value, type] : zip_first(messageTerms, typesOfMessageValues(partTypes, /*inColumns=*/true)))
      message.push_back({value.term->sort(), type.innermostElement().valueNearestZero()});
    auto store = [&](size_t value, uint64_t position, int64_t number) {
      std::vector<Rational> &elements = message[value].elements.edit();
      elements.resize(std::min<uint64_t>(position + 2, std::max<uint64_t>(message[value].sort.length, 1)),
                      Rational(elements.back()));
      elements[position] = Integer(number);
    };
    if (forEachUsedScalar(store))
      return message;
    message.clear();
  }
  for (PackedCode::CompiledTerm value : messageTerms) {
    const Sort &sort = value.term->sort();
    std::optional<int64_t> number = sort.kind == SortKind::Array ? std::nullopt : machine.evaluateFast(value);
    message.push_back(number ? DataValue{sort, {Integer(*number)}} : machine.evaluateExactly(value.term));
  }
  return message;
}

/// Visits all scalars of the message except the unused elements of long lists, each array in ascending order. Returns
/// false if the machine cannot compute a scalar in 64 bits.
bool MessageReader::forEachUsedScalar(ScalarVisitor visit) {
  size_t next = 0;
  for (const DataType *part = partTypes.begin(); next < messageTerms.size(); ++part)
    if (ir::containsLongSequence(*part)) {
      if (!forEachUsedScalar(*part, std::exchange(next, next + part->columns().size()), 0, visit))
        return false;
    } else {
      for (size_t end = next + part->scalarCount(); next < end; ++next)
        if (!readScalar(next, 0, visit))
          return false;
    }
  return true;
}

/// Visits the used scalars of one value of `type`. Its members are at `position` in the message's arrays from index
/// `column` on.
bool MessageReader::forEachUsedScalar(DataType type, size_t column, uint64_t position, ScalarVisitor visit) {
  if (type.isScalar())
    return readScalar(column, position, visit).has_value();
  int64_t used = type.partCount();
  if (type.isSequence()) {
    std::optional<int64_t> length = readScalar(column++, position, visit);
    if (!length)
      return false;
    used = std::min<int64_t>(*length, type.size());
    type = type.part(1);
  }
  for (uint32_t part = 0; part < used; ++part)
    if (!(type.hasFields() ? forEachUsedScalar(type.part(part), column + type.firstColumnOfField(part), position, visit)
                           : forEachUsedScalar(type.part(part), column, position * type.partCount() + part, visit)))
      return false;
  return true;
}

std::optional<int64_t> MessageReader::readScalar(size_t value, uint64_t position, ScalarVisitor visit) {
  std::optional<int64_t> number = messageTerms[value].term->sort().kind == SortKind::Array
                                      ? machine.evaluateFast(messageTerms[value], static_cast<int64_t>(position))
                                      : machine.evaluateFast(messageTerms[value]);
  if (number)
    visit(value, position, *number);
  return number;
}

} // namespace tenon
