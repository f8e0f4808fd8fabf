//===- ExactJson.cpp - Values that a parser of JSON would lose ------------===//

#include "ExactJson.h"

#include "llvm/ADT/StringExtras.h"

#include <cfloat>
#include <charconv>

using namespace llvm;

namespace tenon::logs {

static bool isNumberCharacter(char c) {
  return isDigit(c) || c == '.' || c == '-' || c == '+' || c == 'e' || c == 'E';
}

static std::string significantDigits(StringRef number) {
  std::string digits = number.take_until([](char c) { return toLower(c) == 'e'; }).ltrim("-0.").rtrim("0.").str();
  std::erase(digits, '.');
  return digits;
}

/// Returns true if parsing the number would lose digits. A decimal survives if it is the shortest one that rounds to
/// its double, which is the form that most programs write.
static bool losesDigits(StringRef number) {
  auto isWhole = [&](std::from_chars_result read) { return read.ptr == number.end() && read.ec == std::errc(); };
  if (StringRef digits = number.drop_front(number.starts_with('-') ? 1 : 0);
      !digits.empty() && !digits.contains('.') && all_of(digits, isDigit)) {
    int64_t negative = 0;
    uint64_t positive = 0;
    return !isWhole(digits == number ? std::from_chars(number.begin(), number.end(), positive)
                                     : std::from_chars(number.begin(), number.end(), negative));
  }
  double value = 0;
  if (!isWhole(std::from_chars(number.begin(), number.end(), value)))
    return false;
  char buffer[32];
  StringRef shortest(buffer, std::to_chars(buffer, std::end(buffer), value).ptr - buffer);
  return number != shortest && significantDigits(number) != significantDigits(shortest);
}

/// Returns true if the text begins with the `\u` escape of one of the 1,024 surrogates starting at `first`.
static bool beginsWithSurrogate(StringRef text, unsigned first) {
  unsigned unit = 0;
  return text.consume_front("\\u") && to_integer(text.take_front(4), unit, 16) && unit >= first && unit < first + 1024;
}

std::string escapeLossyValues(StringRef json) {
  constexpr size_t EscapeLength = 6;
  constexpr unsigned FirstHighSurrogate = 0xd800, FirstLowSurrogate = 0xdc00;
  std::string exact;
  for (bool isInString = false; !json.empty();) {
    StringRef token = json.take_front(json.starts_with("\\") ? 2 : 1);
    if (!isInString && token != "\"") {
      if (StringRef word = json.take_while([](char c) { return isAlpha(c) || isNumberCharacter(c); }); !word.empty())
        token = word;
      bool needsQuotes = is_contained({"NaN", "Infinity", "-Infinity"}, token) || losesDigits(token);
      exact += needsQuotes ? ("\"" + token + "\"").str() : token.str();
    } else if (bool isHigh = beginsWithSurrogate(json, FirstHighSurrogate);
               isHigh || beginsWithSurrogate(json, FirstLowSurrogate)) {
      bool isPair = isHigh && beginsWithSurrogate(json.substr(EscapeLength), FirstLowSurrogate);
      token = json.take_front(isPair ? 2 * EscapeLength : EscapeLength);
      exact += isPair ? token.str() : "\\ufffd" + token.drop_front(2).lower();
    } else {
      isInString ^= token == "\"";
      exact += token;
    }
    json = json.drop_front(token.size());
  }
  return exact;
}

bool mayLoseInformation(StringRef json) {
  if (json.contains('\\') && json.contains_insensitive("\\ud"))
    return true;
  // Only a number longer than DBL_DIG characters can lose digits, and probing at this stride hits every such number.
  for (size_t place = DBL_DIG; place < json.size(); place += DBL_DIG + 1) {
    size_t begin = place;
    for (; place < json.size() && isNumberCharacter(json[place]); ++place)
      continue;
    while (begin != place && begin != 0 && isNumberCharacter(json[begin - 1]))
      --begin;
    if (place - begin > DBL_DIG && losesDigits(json.slice(begin, place)))
      return true;
  }
  return false;
}

} // namespace tenon::logs
