//===- Edn.cpp - Clojure's notation for data ------------------------------===//

#include "Edn.h"

#include "JsonValues.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// A recursive descent parser for EDN. After the first error, each function returns at once with a dummy value.
class EdnParser {
public:
  explicit EdnParser(StringRef text) : remainingText(text) {}

  json::Value parseValue(unsigned depth);
  void skipBlanks(unsigned depth);

  StringRef remainingText;
  const char *errorMessage = nullptr;

private:
  json::Value fail(const char *reason) {
    errorMessage = errorMessage ? errorMessage : reason;
    return nullptr;
  }
  StringRef takeWord();
  json::Array parseItemsUntil(StringRef closer, unsigned depth);
  json::Value parseMap(unsigned depth);
  json::Value parseString();
  json::Value parseAtom();
};

} // namespace

void EdnParser::skipBlanks(unsigned depth) {
  while (!errorMessage) {
    remainingText = remainingText.ltrim(" \t\r\n,");
    if (remainingText.starts_with(";"))
      remainingText = remainingText.substr(remainingText.find('\n'));
    else if (remainingText.consume_front("#_"))
      parseValue(depth + 1);
    else
      return;
  }
}

StringRef EdnParser::takeWord() {
  StringRef word = remainingText.substr(
      0, remainingText.find_first_of(" \t\r\n,;\"()[]{}", remainingText.starts_with("\\") ? 2 : 0));
  remainingText = remainingText.substr(word.size());
  return word;
}

json::Array EdnParser::parseItemsUntil(StringRef closer, unsigned depth) {
  json::Array all;
  for (skipBlanks(depth); !errorMessage && !remainingText.consume_front(closer); skipBlanks(depth))
    all.push_back(parseValue(depth + 1));
  return all;
}

json::Value EdnParser::parseMap(unsigned depth) {
  json::Array all = parseItemsUntil("}", depth);
  if (all.size() % 2 != 0)
    return fail("a key of this map has no value");
  json::Object object;
  for (size_t i = 0; i < all.size(); i += 2)
    object[plainText(all[i])] = std::move(all[i + 1]);
  return object;
}

/// Parses a string. The escapes are those of JSON, but line breaks and tabs may also appear unescaped.
json::Value EdnParser::parseString() {
  std::string quoted = "\"";
  size_t end = 1;
  for (bool isEscaped = false; end < remainingText.size() && (isEscaped || remainingText[end] != '"'); ++end) {
    isEscaped = !isEscaped && remainingText[end] == '\\';
    if (static_cast<unsigned char>(remainingText[end]) < ' ')
      quoted += "\\u00" + toHex(remainingText.substr(end, 1));
    else
      quoted += remainingText[end];
  }
  if (end == remainingText.size())
    return fail("this string has no end");
  size_t column = 0;
  std::optional<json::Value> text = expectedToOptional(parseJsonValue(quoted + '"', column));
  if (!text)
    return fail("this string has an unknown escape");
  remainingText = remainingText.substr(end + 1);
  return std::move(*text);
}

json::Value EdnParser::parseAtom() {
  StringRef word = takeWord();
  if (word.empty())
    return fail(remainingText.empty() ? "a value or a closing bracket is missing" : "this bracket closes nothing");
  if (word == "nil")
    return nullptr;
  if (word == "true" || word == "false")
    return word == "true";
  if (int64_t number = 0; to_integer(word.ltrim('+').rtrim('N'), number, 10))
    return number;
  // Numbers that are not 64-bit integers become strings, so that they keep all their digits.
  return word.drop_front(word.front() == ':' || word.front() == '\\' ? 1 : 0).str();
}

json::Value EdnParser::parseValue(unsigned depth) {
  if (depth > MaxNesting)
    return fail("it is nested too deeply");
  skipBlanks(depth);
  if (errorMessage)
    return nullptr;
  if (remainingText.consume_front("{"))
    return parseMap(depth);
  if (remainingText.consume_front("["))
    return parseItemsUntil("]", depth);
  if (remainingText.consume_front("("))
    return parseItemsUntil(")", depth);
  if (remainingText.consume_front("#{"))
    return parseItemsUntil("}", depth);
  if (remainingText.starts_with("#") && !remainingText.starts_with("##")) {
    takeWord();
    return parseValue(depth + 1);
  }
  return remainingText.starts_with("\"") ? parseString() : parseAtom();
}

Expected<json::Value> parseEdn(StringRef text, size_t &column) {
  EdnParser parser(text);
  json::Value value = parser.parseValue(0);
  parser.skipBlanks(0);
  if (!parser.errorMessage && parser.remainingText.empty())
    return value;
  column = text.size() - parser.remainingText.size() + 1;
  return problem(Twine("this line is not EDN: ") +
                 (parser.errorMessage ? parser.errorMessage : "text follows the value"));
}

} // namespace tenon::logs
