//===- RecordedPorts.cpp - Ports that outlive the front end ---------------===//

#include "tenon/IR/Passes/RecordedPorts.h"

namespace tenon::ir {

RecordedPorts::NameKey RecordedPorts::keyOf(const Name &name) {
  NameKey key{name.prefixParts, {}};
  for (const Name::Part &part : name.parts)
    key.second.push_back(part.labels);
  return key;
}

bool RecordedPorts::action(LabelId label, const Name &name) {
  return !source || source->action(label, name);
}

std::optional<Ports::Channel> RecordedPorts::channel(LabelId label, const Stmt &use) {
  std::optional<Channel> &answer = channels[{label, use.kind, keyOf(*use.name)}];
  if (source)
    answer = source->channel(label, use);
  return answer;
}

bool RecordedPorts::clearsUndeclaredBuffer(LabelId label, const Name &name) {
  bool &answer = undeclaredClears[{label, keyOf(name)}];
  if (source)
    answer = source->clearsUndeclaredBuffer(label, name);
  return answer;
}

std::optional<Interval> RecordedPorts::declaredIndices(const Name &name, size_t part) const {
  std::optional<Interval> &answer = indices[{keyOf(name), part}];
  if (source)
    answer = source->declaredIndices(name, part);
  return answer;
}

std::optional<uint32_t> RecordedPorts::operation(LabelId label, const Name &name) {
  if (source)
    operations[label] = source->operation(label, name);
  return operations[label];
}

bool RecordedPorts::changesState(llvm::StringRef operation) const {
  if (source)
    changesStateByName[operation] = source->changesState(operation);
  return changesStateByName.lookup(operation);
}

} // namespace tenon::ir
