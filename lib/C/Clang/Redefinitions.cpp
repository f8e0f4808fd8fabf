//===- Redefinitions.cpp - How -D overrides a #define ---------------------===//

#include "Redefinitions.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon::seq::bitcode {

static constexpr StringLiteral OverriddenPrefix = "__overridden_";

/// Decodes the path of a line marker, given the text after its opening quote. Non-ASCII bytes are escaped in octal.
static std::string pathOfLineMarker(StringRef rest) {
  std::string path;
  while (!rest.empty() && rest.front() != '"') {
    unsigned char byte = 0;
    bool isOctal = rest.consume_front("\\") && !rest.take_front(3).getAsInteger(8, byte);
    path += isOctal ? std::string(1, static_cast<char>(byte)) : rest.take_front().str();
    rest = rest.substr(isOctal ? 3 : 1);
  }
  return sys::path::remove_leading_dotslash(path).str();
}

/// Consumes an identifier, or a number with its digit separators, from the front of `rest`.
static StringRef takeWord(StringRef &rest) {
  bool isNumber = isDigit(rest.front());
  StringRef word = rest.take_while([&](char letter) {
    return isAlnum(letter) || letter == '_' || letter == '$' || !isASCII(letter) || (isNumber && letter == '\'');
  });
  rest = rest.drop_front(word.size());
  return word;
}

/// Consumes a string or character literal from the front of `rest`.
static void skipLiteral(StringRef &rest) {
  size_t place = 1;
  while (place < rest.size() && rest[place] != rest.front())
    place += rest[place] == '\\' ? 2 : 1;
  rest = rest.substr(place + 1);
}

/// Returns the terminator, such as `)x"`, of the raw string literal that is still open after this line, or an empty
/// string if none is. `end` is the result for the previous line. The line must have no comments.
static std::string openRawStringTerminator(StringRef line, std::string end) {
  while (line.contains(end)) {
    line = line.substr(line.find(end) + end.size());
    end.clear();
    if (line.empty())
      break;
    if (StringRef word = takeWord(line);
        is_contained({"R", "LR", "uR", "UR", "u8R"}, word) && line.consume_front("\"")) {
      end = (")" + line.split('(').first + "\"").str();
      line = line.split('(').second;
    } else if (line.starts_with("\"") || line.starts_with("'")) {
      skipLiteral(line);
    } else if (word.empty()) {
      line = line.drop_front();
    }
  }
  return end;
}

std::optional<Redefinition> findDefinitionToOverride(StringRef preprocessed,
                                                     const std::map<std::string, std::string> &macros) {
  StringSet<> given, ended;
  for (StringRef name : make_first_range(macros))
    given.insert(name.split('(').first);
  std::string path, rawEnd;
  unsigned number = 0;
  for (StringRef line : split(preprocessed, '\n')) {
    // Do not count the lines within a raw string literal, since Clang's output repeats their number as empty lines
    // after the literal.
    number += rawEnd.empty();
    if (!rawEnd.empty() || !line.starts_with("#")) {
      rawEnd = openRawStringTerminator(line, rawEnd);
    } else if (unsigned next = 0; line.consume_front("# ") && !line.consumeInteger(10, next)) {
      number = next - 1;
      path = pathOfLineMarker(line.split('"').second);
    } else if (path == "<built-in>" || path == "<command line>") {
      continue;
    } else if (line.consume_front("#undef ")) {
      ended.insert(line.trim());
    } else if (line.consume_front("#define ")) {
      bool isRenamed = line.consume_front(OverriddenPrefix);
      StringRef name = line.take_front(line.find_first_of(" ("));
      if (given.contains(name) && isRenamed == ended.contains(name))
        return Redefinition{path, name.str(), number, isRenamed};
    }
  }
  return std::nullopt;
}

bool renameDefinition(const Redefinition &definition, std::string &text) {
  StringRef rest = text, previous;
  for (unsigned line = 1; line < definition.line; ++line) {
    previous = rest.take_front(rest.find_first_of("\r\n"));
    rest = rest.drop_front(previous.size());
    rest = rest.substr(rest.starts_with("\r\n") ? 2 : 1);
  }
  // The name may be on a continuation line of the `#define`.
  std::string start = previous.rtrim().ends_with("\\") ? "(^|define)" : "(define)";
  Regex pattern(start + R"(([[:space:]\]|/\*[^*]*\*/)*()" + Regex::escape(definition.name) + ")([^A-Za-z0-9_]|$)");
  SmallVector<StringRef, 5> parts;
  if (definition.isReachedAfterUndef || !pattern.match(rest, &parts))
    return false;
  StringRef before(rest.begin(), static_cast<size_t>(parts[0].begin() - rest.begin()));
  if (before.find_first_of("\r\n") != StringRef::npos)
    return false;
  text.insert(static_cast<size_t>(parts[3].begin() - text.data()), OverriddenPrefix);
  return true;
}

} // namespace tenon::seq::bitcode
