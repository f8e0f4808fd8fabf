//===- ExpectedOutput.cpp - Comparing what a program prints ---------------===//

#include "ExpectedOutput.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

#include <cmath>

using namespace llvm;

namespace tenon::seq {

std::string trimmedOutput(StringRef output) {
  std::string lines;
  for (StringRef line : split(output, '\n'))
    lines += line.rtrim().str() + '\n';
  return StringRef(lines).rtrim().str();
}

bool OutputMatcher::operator()(char c) {
  if (c == '\n' && !comparesAllWhiteSpace)
    pendingWhiteSpace.resize(pendingWhiteSpace.rfind('\n') + 1);
  pendingWhiteSpace += c;
  return (isSpace(c) && !comparesAllWhiteSpace) ||
         remainingExpected.consume_front(std::exchange(pendingWhiteSpace, {}));
}

std::function<bool(char)> appendingTo(std::string &output) {
  return [&output](char c) {
    output += c;
    return true;
  };
}

std::vector<StringRef> splitWords(StringRef text) {
  static const Regex Word(R"(-?[0-9]+(\.[0-9]+)?|[^[:space:][:punct:]]+|.)");
  std::vector<StringRef> words;
  for (SmallVector<StringRef, 2> found; Word.match(text, &found); text = text.drop_front(words.back().size())) {
    // The `-` in `5-3` is not a sign.
    bool isDash = text.front() == '-' && !words.empty() && isAlnum(words.back().back());
    words.push_back(found.front().take_front(isDash ? 1 : StringRef::npos));
  }
  return words;
}

bool isEqualUpToRounding(StringRef got, StringRef wanted) {
  std::vector<StringRef> first = splitWords(got), second = splitWords(wanted);
  return std::ranges::equal(first, second, [](StringRef a, StringRef b) {
    size_t decimals = b.split('.').second.size();
    double x = 0, y = 0;
    return a == b || (decimals && decimals == a.split('.').second.size() && to_float(a, x) && to_float(b, y) &&
                      std::abs(x - y) <= 1.5 * std::pow(10, -double(decimals)) + 1e-6 * std::abs(y));
  });
}

/// Returns a quoted excerpt of a text, with dots where it is cut.
static std::string excerptOf(StringRef text, size_t begin, size_t width) {
  std::string shown = begin ? "...\"" : "\"";
  raw_string_ostream(shown).write_escaped(text.substr(begin, width)) << (text.size() > begin + width ? "\"..." : "\"");
  return shown;
}

std::string describeDifference(StringRef written, const ProgramTest &test, bool isExact) {
  constexpr size_t Width = 60, Context = 30;
  std::string trimmed = trimmedOutput(written);
  StringRef got = isExact ? written : trimmed, wanted = isExact ? test.exactOutput : test.output;
  auto takeLine = [&](StringRef &text) {
    StringRef line = text.take_front(text.split('\n').first.size() + 1);
    text = text.drop_front(line.size());
    return isExact ? line : line.rtrim('\n');
  };
  StringRef a, b;
  size_t line = 0;
  for (; a == b && !(got.empty() && wanted.empty()); ++line) {
    a = takeLine(got);
    b = takeLine(wanted);
  }
  if (a == b)
    return "the program stops before its end";
  auto column = static_cast<size_t>(std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin());
  size_t begin = std::max(a.size(), b.size()) <= Width || column <= Context ? 0 : column - Context;
  auto printed = [](std::string text) {
    erase_if(text, isSpace);
    return text;
  };
  return "line " + utostr(line) + " of the output is " + excerptOf(a, begin, Width) + " instead of " +
         excerptOf(b, begin, Width) + (begin ? " (column " + utostr(column + 1) + ")" : "") +
         (printed(trimmed) == printed(test.output) ? "; only white space differs" : "");
}

std::string nameOfTest(const ProgramTest &test) {
  constexpr size_t Width = 400;
  return test.name.empty() ? "input " + excerptOf(test.input, 0, Width) : test.name;
}

} // namespace tenon::seq
