//===- RecordedPorts.cpp - Ports that outlive the front end ---------------===//

#include "tenon/IR/Passes/RecordedPorts.h"

namespace tenon::ir {

RecordedPorts::NameKey RecordedPorts::keyOf(const Name &name) {
  NameKey key{name.prefixPartCount, {}};
  for (const Name::Part &part : name.parts)
    key.second.push_back(part.labels);
  return key;
}

bool RecordedPorts::registerAction(LabelId label, const Name &name) {
  return !source || source->registerAction(label, name);
}

std::optional<Ports::Channel> RecordedPorts::resolveChannel(LabelId label, const Stmt &use) {
  std::optional<Channel> &answer = recordedChannels[{label, use.kind, keyOf(*use.name)}];
  if (source)
    answer = source->resolveChannel(label, use);
  return answer;
}

bool RecordedPorts::clearsUndeclaredBuffer(LabelId label, const Name &name) {
  bool &answer = recordedUndeclaredClears[{label, keyOf(name)}];
  if (source)
    answer = source->clearsUndeclaredBuffer(label, name);
  return answer;
}

std::optional<Interval> RecordedPorts::declaredIndices(const Name &name, size_t part) const {
  std::optional<Interval> &answer = recordedIndexRanges[{keyOf(name), part}];
  if (source)
    answer = source->declaredIndices(name, part);
  return answer;
}

std::optional<uint32_t> RecordedPorts::resolveOperation(LabelId label, const Name &name) {
  if (source)
    recordedOperations[label] = source->resolveOperation(label, name);
  return recordedOperations[label];
}

bool RecordedPorts::operationChangesState(llvm::StringRef operation) const {
  if (source)
    changesStateByName[operation] = source->operationChangesState(operation);
  return changesStateByName.lookup(operation);
}

} // namespace tenon::ir
