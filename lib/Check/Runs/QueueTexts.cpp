//===- QueueTexts.cpp - Printing the contents of channels -----------------===//

#include "tenon/Check/Runs/QueueTexts.h"

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

bool belongsToQueue(VariableId id, ArrayRef<ProgramVariable> variables) {
  for (auto [first, variable] : enumerate(variables.take_front(id + 1)))
    if (variable.channelQueuesType && id < first + variable.channelQueuesType->columns().size())
      return true;
  return false;
}

std::string queueName(const ProgramVariable &first, size_t position) {
  std::string indices;
  for (const PartStep &step : reverse(first.channelQueuesType->columns().front().pathSteps))
    if (step.arraySize != 0) {
      indices.insert(0, "[" + std::to_string(position % step.arraySize) + "]");
      position /= step.arraySize;
    }
  return first.sourcePath->variableName + indices;
}

std::vector<std::vector<std::string>> queuedMessages(DataType type, ArrayRef<DataValue> values) {
  std::vector<Rational> scalars(type.scalarCount());
  for (auto [positions, column] : zip(scalarsByColumn(type), values))
    for (auto [position, element] : zip_equal(positions, column.elements))
      scalars[position] = element;
  DataType queue = type.innermostElement();
  std::vector<std::vector<std::string>> queues;
  for (ArrayRef rest(scalars); !rest.empty(); rest = rest.drop_front(queue.scalarCount())) {
    std::vector<std::string> &texts = queues.emplace_back();
    size_t width = queue.element().scalarCount();
    for (uint32_t i = 0; rest.front().numerator > int64_t(i); ++i) {
      bool isDoubled = queue.traits().duplicates && isTrue(rest[queue.offsetOf(2) + i]);
      texts.insert(texts.end(), isDoubled ? 2 : 1,
                   textOf(queue.element(), rest.slice(queue.offsetOf(1) + i * width, width)));
    }
  }
  return queues;
}

std::vector<std::string> bufferedMessages(const ProgramSystem &system, uint32_t buffer, ArrayRef<DataValue> values) {
  // A buffer's first variable is its length, and the following ones hold the parts of its messages. A duplicating
  // buffer also has flags that mark the duplicated messages.
  std::vector<VariableId> ids;
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.component == buffer && !variable.isScratch)
      ids.push_back(id);
  DataType items = system.variables[ids[1]].sourcePath->variableType;
  std::vector<Rational> scalars(items.scalarCount());
  for (auto [positions, id] : zip(scalarsByColumn(items), drop_begin(ids)))
    for (auto [position, element] : zip_equal(positions, values[id].elements))
      scalars[position] = element;
  bool duplicates = ids.size() > 1 + items.columns().size();
  size_t width = items.element().scalarCount();
  std::vector<std::string> texts;
  for (uint32_t i = 0; values[ids.front()].scalar().numerator > int64_t(i); ++i)
    texts.insert(texts.end(), duplicates && isTrue(values[ids.back()].elements[i]) ? 2 : 1,
                 namedTextOf(items.element(), ArrayRef(scalars).slice(i * width, width)));
  return texts;
}

void describeQueues(MutableArrayRef<Valuation> shown, ArrayRef<ProgramVariable> variables, ArrayRef<DataValue> values,
                    ArrayRef<DataValue> before) {
  for (auto [id, first] : enumerate(variables)) {
    if (!first.channelQueuesType)
      continue;
    std::vector<std::string> texts;
    ArrayRef<ProgramVariable> columns = variables.slice(id, first.channelQueuesType->columns().size());
    if (before.empty() || before.slice(id, columns.size()) != values.slice(id, columns.size())) {
      std::vector<std::vector<std::string>> now = queuedMessages(*first.channelQueuesType, values.drop_front(id)),
                                            earlier;
      if (!before.empty())
        earlier = queuedMessages(*first.channelQueuesType, before.drop_front(id));
      for (auto [position, length] : enumerate(values[id].elements))
        if (before.empty() ? length != Rational() : now[position] != earlier[position])
          texts.push_back(queueName(first, position) + " = [" + join(now[position], ", ") + "]");
    }
    for (Valuation &value : shown)
      if (any_of(columns, [&](const ProgramVariable &column) { return column.name == value.variable; }))
        value.queueTexts = std::exchange(texts, {});
  }
}

} // namespace tenon
