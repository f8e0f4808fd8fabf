//===- MessageColumns.cpp - Long lists in messages ------------------------===//

#include "tenon/Core/Program/MessageColumns.h"

#include "tenon/IR/Code/LongMessages.h"

using namespace llvm;

namespace tenon {

static bool isColumn(Term value) {
  return value->sort().kind == SortKind::Array;
}

static bool isColumn(const DataValue &value) {
  return value.sort.kind == SortKind::Array;
}

std::vector<DataType> partsOfMessage(const MessageType &message) {
  std::vector<DataType> parts = message.parameters;
  if (message.result)
    parts.push_back(*message.result);
  return parts;
}

bool isLongMessage(const MessageType *message) {
  return message && (any_of(message->parameters, ir::containsLongSequence) ||
                     (message->result && ir::containsLongSequence(*message->result)));
}

bool passesColumns(const ProgramAction &action) {
  bool hasArrays = any_of(action.sentValues, [](Term value) { return isColumn(value); }) ||
                   any_of(action.inputs, [](const StepInput &input) { return isColumn(input.name); });
  return hasArrays && isLongMessage(action.message.get());
}

std::vector<DataType> typesOfMessageValues(ArrayRef<DataType> parts, bool inColumns) {
  std::vector<DataType> types;
  for (DataType part : parts)
    if (inColumns && ir::containsLongSequence(part))
      append_range(types, map_range(part.columns(), std::mem_fn(&Column::type)));
    else
      append_range(types, part.scalarTypes());
  return types;
}

template <typename Scalar, typename Value, typename ElementOf>
static std::vector<Scalar> flattenColumns(ArrayRef<Value> row, ArrayRef<DataType> parts, ElementOf elementOf) {
  std::vector<Scalar> scalars;
  for (; !row.empty(); parts = parts.drop_front()) {
    DataType part = parts.front();
    ArrayRef<Value> own = row.take_front(part.columns().size());
    if (any_of(own, [](const Value &value) { return isColumn(value); })) {
      size_t first = scalars.size();
      scalars.resize(first + part.scalarCount());
      for (auto [column, offsets] : zip_equal(own, scalarsByColumn(part)))
        for (size_t position = 0; position < offsets.size(); ++position)
          scalars[first + offsets[position]] = elementOf(column, position);
    } else {
      own = row.take_front(part.scalarCount());
      for (const Value &scalar : own)
        scalars.push_back(elementOf(scalar, 0));
    }
    row = row.drop_front(own.size());
  }
  return scalars;
}

std::vector<Term> flattenMessage(ArrayRef<Term> row, ArrayRef<DataType> parts, TermContext &terms) {
  return flattenColumns<Term>(row, parts, [&](Term value, size_t position) {
    return isColumn(value) ? terms.select(value, terms.integer(static_cast<int64_t>(position))) : value;
  });
}

std::vector<Rational> flattenMessage(ArrayRef<DataValue> row, ArrayRef<DataType> parts) {
  return flattenColumns<Rational>(
      row, parts, [](const DataValue &value, size_t position) -> const Rational & { return value.elements[position]; });
}

std::vector<std::pair<size_t, size_t>> sourcesOfScalars(ArrayRef<DataValue> row, ArrayRef<DataType> parts) {
  return flattenColumns<std::pair<size_t, size_t>>(row, parts, [&](const DataValue &value, size_t position) {
    return std::pair(static_cast<size_t>(&value - row.data()), position);
  });
}

std::vector<Term> withoutColumns(const ProgramAction &action, ArrayRef<Term> message, TermContext &terms) {
  return passesColumns(action) ? flattenMessage(message, partsOfMessage(*action.message), terms) : message.vec();
}

} // namespace tenon
