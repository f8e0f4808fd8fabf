//===- Primitives.cpp - The records of the library ------------------------===//

#include "tenon/IR/Types/Primitives.h"

#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

std::string primitiveName(StringRef file, StringRef record) {
  return file.str() + "." + record.str();
}

bool isPrimitive(DataType type) {
  return type.is(DataType::Kind::Record) && StringRef(type.name()).contains('.');
}

bool holdsPrimitive(DataType type) {
  type = type.innermost();
  return isPrimitive(type) || (type.hasFields() && any_of(type.parts(), holdsPrimitive));
}

bool isRendezvous(DataType message) {
  return isPrimitive(message) && !message.find(ShownMember);
}

bool isRendezvous(const MessageType *message) {
  return message && !message->isOperation && message->parameters.size() == 1 &&
         isRendezvous(message->parameters.front());
}

/// Returns the type of the library primitive that contains a column, if any, and how many path steps lead to it.
static std::optional<std::pair<DataType, size_t>> findPrimitive(const ColumnPath &column) {
  DataType type = column.type;
  for (auto [count, step] : enumerate(column.steps)) {
    if (isPrimitive(type))
      return std::pair(type, count);
    std::optional<uint32_t> field = type.hasFields() ? type.find(step.member) : std::nullopt;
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
  auto found = findPrimitive(column.written);
  if (!found)
    return column.written.isMutex || column.written.isCond;
  std::string name = found->first.name();
  if (name == primitiveName("sync", "Semaphore"))
    return column.initial && !is_contained(*column.initial, Rational());
  return name == primitiveName("sync", "RWMutex") || name == primitiveName("sync", "ReadWriteLock");
}

bool isHiddenMember(const ColumnPath &column) {
  std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
  return steps && column.steps[steps->size()].member != ShownMember;
}

std::string primitiveAt(const ColumnPath &column, size_t element) {
  std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
  if (!steps)
    return {};
  for (const PartStep &inner : drop_begin(column.steps, steps->size()))
    element /= std::max<uint32_t>(inner.size, 1);
  std::string path;
  for (const PartStep &step : reverse(*steps)) {
    path.insert(0, step.size == 0 ? "." + step.member : "[" + indexText(step.index, element % step.size) + "]");
    element /= std::max<uint32_t>(step.size, 1);
  }
  return column.root + path;
}

} // namespace tenon
