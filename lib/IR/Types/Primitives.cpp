//===- Primitives.cpp - The records of the library ------------------------===//

#include "tenon/IR/Types/Primitives.h"

#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

std::string primitiveTypeName(StringRef file, StringRef record) {
  return file.str() + "." + record.str();
}

bool isLibraryPrimitive(DataType type) {
  return type.is(DataType::Kind::Record) && StringRef(type.name()).contains('.');
}

bool containsLibraryPrimitive(DataType type) {
  type = type.innermostElement();
  return isLibraryPrimitive(type) || (type.hasFields() && any_of(type.parts(), containsLibraryPrimitive));
}

bool isRendezvous(DataType message) {
  return isLibraryPrimitive(message) && !message.findMember(DisplayedMemberName);
}

bool isRendezvous(const MessageType *message) {
  return message && !message->isOperation && message->parameters.size() == 1 &&
         isRendezvous(message->parameters.front());
}

/// Returns the type of the library primitive that contains a column, if any, and how many path steps lead to it.
static std::optional<std::pair<DataType, size_t>> findPrimitive(const ColumnPath &column) {
  DataType type = column.variableType;
  for (auto [count, step] : enumerate(column.steps)) {
    if (isLibraryPrimitive(type))
      return std::pair(type, count);
    std::optional<uint32_t> field = type.hasFields() ? type.findMember(step.member) : std::nullopt;
    if (!field && !type.isArray())
      break;
    type = field ? type.part(*field) : type.element();
  }
  return std::nullopt;
}

std::optional<ArrayRef<PartStep>> stepsToPrimitive(const ColumnPath &column) {
  auto found = findPrimitive(column);
  return found ? std::optional(ArrayRef(column.steps).take_front(found->second)) : std::nullopt;
}

bool isLock(const VariableModel &column) {
  auto found = findPrimitive(column.sourcePath);
  if (!found)
    return column.sourcePath.isMutex || column.sourcePath.isCond;
  std::string name = found->first.name();
  if (name == primitiveTypeName("sync", "Semaphore"))
    return column.initial && !is_contained(*column.initial, Rational());
  return name == primitiveTypeName("sync", "RWMutex") || name == primitiveTypeName("sync", "ReadWriteLock");
}

bool isHiddenMember(const ColumnPath &column) {
  std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
  return steps && column.steps[steps->size()].member != DisplayedMemberName;
}

std::string primitiveNameAt(const ColumnPath &column, size_t element) {
  std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
  if (!steps)
    return {};
  for (const PartStep &inner : drop_begin(column.steps, steps->size()))
    element /= std::max<uint32_t>(inner.arraySize, 1);
  std::string path;
  for (const PartStep &step : reverse(*steps)) {
    path.insert(0, step.arraySize == 0 ? "." + step.member
                                       : "[" + indexText(step.indexType, element % step.arraySize) + "]");
    element /= std::max<uint32_t>(step.arraySize, 1);
  }
  return column.variableName + path;
}

} // namespace tenon
