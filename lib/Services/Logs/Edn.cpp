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
  explicit EdnParser(StringRef text) : rest(text) {}

  json::Value value(unsigned depth);
  void skipBlanks(unsigned depth);

  StringRef rest;
  const char *mistake = nullptr;

private:
  json::Value fail(const char *reason) {
    mistake = mistake ? mistake : reason;
    return nullptr;
  }
  StringRef takeWord();
  json::Array items(StringRef closer, unsigned depth);
  json::Value map(unsigned depth);
  json::Value string();
  json::Value atom();
};

} // namespace

void EdnParser::skipBlanks(unsigned depth) {
  while (!mistake) {
    rest = rest.ltrim(" \t\r\n,");
    if (rest.starts_with(";"))
      rest = rest.substr(rest.find('\n'));
    else if (rest.consume_front("#_"))
      value(depth + 1);
    else
      return;
  }
}

StringRef EdnParser::takeWord() {
  StringRef word = rest.substr(0, rest.find_first_of(" \t\r\n,;\"()[]{}", rest.starts_with("\\") ? 2 : 0));
  rest = rest.substr(word.size());
  return word;
}

json::Array EdnParser::items(StringRef closer, unsigned depth) {
  json::Array all;
  for (skipBlanks(depth); !mistake && !rest.consume_front(closer); skipBlanks(depth))
    all.push_back(value(depth + 1));
  return all;
}

json::Value EdnParser::map(unsigned depth) {
  json::Array all = items("}", depth);
  if (all.size() % 2 != 0)
    return fail("a key of this map has no value");
  json::Object object;
  for (size_t i = 0; i < all.size(); i += 2)
    object[plainText(all[i])] = std::move(all[i + 1]);
  return object;
}

/// Parses a string. The escapes are those of JSON, but line breaks and tabs may also appear unescaped.
json::Value EdnParser::string() {
  std::string quoted = "\"";
  size_t end = 1;
  for (bool isEscaped = false; end < rest.size() && (isEscaped || rest[end] != '"'); ++end) {
    isEscaped = !isEscaped && rest[end] == '\\';
    if (static_cast<unsigned char>(rest[end]) < ' ')
      quoted += "\\u00" + toHex(rest.substr(end, 1));
    else
      quoted += rest[end];
  }
  if (end == rest.size())
    return fail("this string has no end");
  size_t column = 0;
  std::optional<json::Value> text = expectedToOptional(parseLine(quoted + '"', column));
  if (!text)
    return fail("this string has an unknown escape");
  rest = rest.substr(end + 1);
  return std::move(*text);
}

json::Value EdnParser::atom() {
  StringRef word = takeWord();
  if (word.empty())
    return fail(rest.empty() ? "a value or a closing bracket is missing" : "this bracket closes nothing");
  if (word == "nil")
    return nullptr;
  if (word == "true" || word == "false")
    return word == "true";
  if (int64_t number = 0; to_integer(word.ltrim('+').rtrim('N'), number, 10))
    return number;
  // Numbers that are not 64-bit integers become strings, so that they keep all their digits.
  return word.drop_front(word.front() == ':' || word.front() == '\\' ? 1 : 0).str();
}

json::Value EdnParser::value(unsigned depth) {
  if (depth > MaxNesting)
    return fail("it is nested too deeply");
  skipBlanks(depth);
  if (mistake)
    return nullptr;
  if (rest.consume_front("{"))
    return map(depth);
  if (rest.consume_front("["))
    return items("]", depth);
  if (rest.consume_front("("))
    return items(")", depth);
  if (rest.consume_front("#{"))
    return items("}", depth);
  if (rest.starts_with("#") && !rest.starts_with("##")) {
    takeWord();
    return value(depth + 1);
  }
  return rest.starts_with("\"") ? string() : atom();
}

Expected<json::Value> parseEdn(StringRef text, size_t &column) {
  EdnParser parser(text);
  json::Value value = parser.value(0);
  parser.skipBlanks(0);
  if (!parser.mistake && parser.rest.empty())
    return value;
  column = text.size() - parser.rest.size() + 1;
  return problem(Twine("this line is not EDN: ") + (parser.mistake ? parser.mistake : "text follows the value"));
}

} // namespace tenon::logs
