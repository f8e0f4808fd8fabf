//===- RecordPositions.cpp - The source positions of a record's parts -----===//

#include "RecordPositions.h"

#include "JsonValues.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::logs {

const RecordPositions *RecordPositions::field(StringRef name) const {
  auto found = find_if(reverse(children), [&](const RecordPositions &part) { return part.key == name; });
  return found == children.rend() ? nullptr : &*found;
}

void RecordPositions::findRepeatedKeys(std::vector<std::string> &keys) const {
  StringSet<> seen;
  for (const RecordPositions &part : children) {
    if (!part.key.empty() && !seen.insert(part.key).second)
      keys.push_back(part.key);
    part.findRepeatedKeys(keys);
  }
}

namespace {

/// Finds the positions of the values in a JSON or EDN text, which is known to be well-formed.
struct PositionScanner {
  StringRef take(size_t count);
  StringRef takeToken();
  void skipBlanks();
  std::string scanKey();
  RecordPositions scanValue();

  StringRef remainingText;
  bool isEdn;
  uint64_t line, column;
};

} // namespace

StringRef PositionScanner::take(size_t count) {
  StringRef taken = remainingText.take_front(count);
  remainingText = remainingText.substr(count);
  size_t breaks = taken.count('\n');
  line += breaks;
  column = breaks == 0 ? column + taken.size() : taken.size() - taken.rfind('\n');
  return taken;
}

/// Consumes a string or a word.
StringRef PositionScanner::takeToken() {
  if (!remainingText.starts_with("\""))
    return take(remainingText.find_first_of(" \t\r\n,;\"()[]{}", remainingText.starts_with("\\") ? 2 : 1));
  size_t end = 1;
  while (end < remainingText.size() && remainingText[end] != '"')
    end += remainingText[end] == '\\' ? 2 : 1;
  return take(end + 1);
}

/// Skips white space and separators, and also the comments, tags and discarded values of EDN.
void PositionScanner::skipBlanks() {
  while (true) {
    take(remainingText.find_first_not_of(isEdn ? " \t\r\n," : " \t\r\n,:"));
    if (remainingText.starts_with(";")) {
      take(remainingText.find('\n'));
    } else if (remainingText.starts_with("#_")) {
      take(2);
      scanValue();
    } else if (remainingText.starts_with("#") && !remainingText.starts_with("#{") && !remainingText.starts_with("##")) {
      takeToken();
    } else {
      return;
    }
  }
}

std::string PositionScanner::scanKey() {
  StringRef text = remainingText;
  scanValue();
  text = text.drop_back(remainingText.size());
  size_t unused = 0;
  if (std::optional<json::Value> name =
          text.contains('\\') ? expectedToOptional(parseJsonValue(text, unused)) : std::nullopt)
    return plainText(*name);
  return (text.starts_with(":") ? text.drop_front() : text.trim('"')).str();
}

RecordPositions PositionScanner::scanValue() {
  skipBlanks();
  RecordPositions positions{line, column};
  bool isObject = remainingText.starts_with("{"), isSet = remainingText.starts_with("#{");
  if (!isObject && !isSet && !remainingText.starts_with("[") && !remainingText.starts_with("(")) {
    takeToken();
    return positions;
  }
  take(isSet ? 2 : 1);
  for (skipBlanks(); !remainingText.empty() && !StringRef("}])").contains(remainingText.front()); skipBlanks()) {
    std::string name = isObject ? scanKey() : "";
    positions.children.push_back(scanValue());
    positions.children.back().key = std::move(name);
  }
  take(1);
  return positions;
}

RecordPositions recordPositionsOf(StringRef text, bool isEdn, uint64_t line, uint64_t column) {
  return PositionScanner{text, isEdn, line, column}.scanValue();
}

/// Counts the fields of all objects within a value, but may stop once it has found `enough`.
static size_t countFields(const json::Value &value, size_t enough) {
  size_t count = 0;
  if (const json::Object *object = value.getAsObject()) {
    count = object->size();
    for (auto field = object->begin(); count < enough && field != object->end(); ++field)
      count += countFields(field->second, enough - count);
  } else if (const json::Array *array = value.getAsArray()) {
    for (const auto *element = array->data(); count < enough && element != array->data() + array->size(); ++element)
      count += countFields(*element, enough - count);
  }
  return count;
}

void findRepeatedKeys(const json::Value &value, StringRef text, bool isEdn, size_t colons,
                      std::vector<std::string> &keys) {
  // JSON has one colon per field. If the parsed value has that many fields, no key was repeated, and the scan is
  // skipped.
  if (isEdn || countFields(value, colons) < colons)
    recordPositionsOf(text, isEdn, 1, 1).findRepeatedKeys(keys);
}

} // namespace tenon::logs
