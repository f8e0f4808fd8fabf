//===- QueueTexts.cpp - Shared channels as people see them ----------------===//

#include "QueueTexts.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

bool belongsToQueue(VariableId id, ArrayRef<ProgramVariable> variables) {
  for (auto [first, variable] : enumerate(variables.take_front(id + 1)))
    if (variable.queues && id < first + variable.queues->columns().size())
      return true;
  return false;
}

std::string queueName(const ProgramVariable &first, size_t position) {
  std::string indices;
  for (const PartStep &step : reverse(first.queues->columns().front().steps))
    if (step.size != 0) {
      indices.insert(0, "[" + std::to_string(position % step.size) + "]");
      position /= step.size;
    }
  return first.written->root + indices;
}

/// The texts of all queues of a channel whose variables come first among `values`.
static std::vector<std::string> queueTexts(DataType type, ArrayRef<DataValue> values) {
  std::vector<Rational> scalars(type.scalarCount());
  for (auto [positions, column] : zip(scalarsByColumn(type), values))
    for (auto [position, element] : zip_equal(positions, column.elements))
      scalars[position] = element;
  DataType queue = type.innermost();
  std::vector<std::string> texts;
  for (ArrayRef rest(scalars); !rest.empty(); rest = rest.drop_front(queue.scalarCount()))
    texts.push_back(textOf(queue, rest.take_front(queue.scalarCount())));
  return texts;
}

void describeQueues(MutableArrayRef<Valuation> shown, ArrayRef<ProgramVariable> variables, ArrayRef<DataValue> values,
                    ArrayRef<DataValue> before) {
  for (auto [id, first] : enumerate(variables)) {
    if (!first.queues)
      continue;
    std::vector<std::string> texts, now = queueTexts(*first.queues, values.drop_front(id)), earlier;
    if (!before.empty())
      earlier = queueTexts(*first.queues, before.drop_front(id));
    for (auto [position, length] : enumerate(values[id].elements))
      if (before.empty() ? length != Rational() : now[position] != earlier[position])
        texts.push_back(queueName(first, position) + " = " + now[position]);
    ArrayRef<ProgramVariable> columns = variables.slice(id, first.queues->columns().size());
    for (Valuation &value : shown)
      if (any_of(columns, [&](const ProgramVariable &column) { return column.name == value.variable; }))
        value.queues = std::exchange(texts, {});
  }
}

} // namespace tenon
