//===- Elements.cpp - The events in the nested arrays of a record ---------===//

#include "Elements.h"

#include "JsonValues.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

const json::Value *childAt(const json::Value &value, StringRef step) {
  size_t index = 0;
  if (const json::Array *array = value.getAsArray(); array && to_integer(step, index, 10) && index < array->size())
    return &(*array)[index];
  return value.getAsObject() ? value.getAsObject()->get(step) : nullptr;
}

static const RecordPositions *positionsOfChild(const json::Value &whole, const RecordPositions *positions,
                                               const json::Value &part, StringRef step) {
  if (!positions || &part == &whole)
    return positions;
  if (!whole.getAsArray())
    return positions->field(step);
  size_t index = &part - whole.getAsArray()->data();
  return index < positions->children.size() ? &positions->children[index] : nullptr;
}

static void collectElements(ArrayRef<std::string> path, const json::Value &value, const RecordPositions *positions,
                            Element outer, std::vector<Element> &found) {
  if (path.empty() || value.getAsNull()) {
    outer.isEmptyArray = !path.empty() && path.front() == WildcardStep; // Go writes an empty slice as null.
    return found.push_back(std::move(outer));
  }
  StringRef step = path.front();
  const json::Value *named = childAt(value, step);
  if (step != WildcardStep) {
    if (!named)
      return found.push_back(std::move(outer));
    return collectElements(path.drop_front(), *named, positionsOfChild(value, positions, *named, step), outer, found);
  }
  // If the object has a field literally named `*`, the star selects that field.
  ArrayRef<json::Value> elements = named ? ArrayRef(*named) : elementsOf(value);
  if (elements.empty()) {
    outer.isEmptyArray = true;
    return found.push_back(std::move(outer));
  }
  for (const json::Value &element : elements) {
    const RecordPositions *place = positionsOfChild(value, positions, element, step);
    Element inner = outer;
    inner.wildcardValues.push_back(&element);
    if (place) {
      inner.line = place->line;
      inner.column = place->column;
    }
    collectElements(path.drop_front(), element, place, std::move(inner), found);
  }
}

std::vector<Element> expandWildcards(ArrayRef<std::string> path, const json::Value &record,
                                     const RecordPositions &positions) {
  std::vector<Element> found;
  collectElements(path, record, &positions, {}, found);
  return found;
}

} // namespace tenon::logs
