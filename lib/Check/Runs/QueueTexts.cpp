//===- QueueTexts.cpp - Shared channels as people see them ----------------===//

#include "QueueTexts.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static StringRef channelNameOf(StringRef variable) {
  return variable.split('.').first;
}

bool belongsToQueue(VariableId id, ArrayRef<ProgramVariable> variables) {
  return any_of(variables, [&](const ProgramVariable &first) {
    return first.queues && channelNameOf(first.name) == channelNameOf(variables[id].name);
  });
}

/// Each member of a record has a variable for all elements of the arrays around it. Returns how many the type has.
static size_t gatherScalars(const DataType &type, ArrayRef<DataValue> variables, size_t element,
                            std::vector<Rational> &scalars) {
  size_t used = 0;
  if (type.isArray() || type.isSet())
    for (uint32_t i = 0; i < type.size(); ++i)
      used = gatherScalars(type.part(i), variables, element * type.size() + i, scalars);
  else if (!type.isScalar())
    for (const DataType &member : type.parts())
      used += gatherScalars(member, variables.drop_front(used), element, scalars);
  else
    scalars.push_back(variables[used++].elements[element]);
  return used;
}

/// A message that will be read twice stands there twice.
static std::string queueText(const DataType &queue, ArrayRef<DataValue> variables, size_t element) {
  std::vector<Rational> scalars;
  gatherScalars(queue, variables, element, scalars);
  return textOf(queue, scalars);
}

static void addQueueTexts(const std::string &name, const DataType &type, size_t element, ArrayRef<DataValue> values,
                          ArrayRef<DataValue> before, std::vector<std::string> &texts) {
  for (uint32_t i = 0; type.isArray() && i < type.size(); ++i)
    addQueueTexts(name + "[" + std::to_string(i) + "]", type.element(), element * type.size() + i, values, before,
                  texts);
  if (type.isArray())
    return;
  if (std::string text = queueText(type, values, element);
      text != (before.empty() ? "[]" : queueText(type, before, element)))
    texts.push_back(name + " = " + text);
}

void describeQueues(MutableArrayRef<Valuation> shown, ArrayRef<ProgramVariable> variables, ArrayRef<DataValue> values,
                    ArrayRef<DataValue> before) {
  for (auto [id, first] : enumerate(variables)) {
    if (!first.queues)
      continue;
    StringRef name = channelNameOf(first.name);
    std::vector<std::string> texts;
    addQueueTexts(name.str(), *first.queues, 0, values.drop_front(id), before.empty() ? before : before.drop_front(id),
                  texts);
    for (Valuation &value : shown)
      if (channelNameOf(value.variable) == name)
        value.queues = std::exchange(texts, {});
  }
}

} // namespace tenon
