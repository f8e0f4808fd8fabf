//===- LabelPath.cpp - The names and numbers in a label -------------------===//

#include "tenon/Support/LabelPath.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isDecimal(StringRef text) {
  text.consume_front("-");
  return !text.empty() && all_of(text, [](char c) { return isDigit(c); });
}

PathPart::PathPart(StringRef text)
    : characters(text.data()), length(static_cast<uint32_t>(text.size())), hasOnlyDigits(isDecimal(text)) {}

std::optional<int64_t> PathPart::number() const {
  int64_t value = 0;
  return isNumber() && !text().getAsInteger(10, value) ? std::optional(value) : std::nullopt;
}

PathBuffer readPath(StringRef text) {
  PathBuffer path;
  size_t begin = 0;
  for (size_t dot = text.find('.'); dot != StringRef::npos; dot = text.find('.', begin)) {
    path.emplace_back(text.slice(begin, dot));
    begin = dot + 1;
  }
  path.emplace_back(text.substr(begin));
  return path;
}

std::string dottedText(LabelPath path) {
  std::string text;
  for (const PathPart &part : path) {
    if (&part != path.begin())
      text += '.';
    text += part.text();
  }
  return text;
}

std::string sourceName(LabelPath path) {
  std::string text;
  for (const PathPart &part : path)
    if (part.isNumber())
      text += ("[" + part.text() + "]").str();
    else
      text += ((text.empty() ? "" : ".") + part.text()).str();
  return text;
}

PathBuffer joinedPath(LabelPath front, LabelPath back) {
  PathBuffer path(front);
  append_range(path, back);
  return path;
}

PathBuffer wordsOfPath(LabelPath path) {
  PathBuffer words(path);
  erase_if(words, std::mem_fn(&PathPart::isNumber));
  return words;
}

LabelPath upToLastWord(LabelPath path) {
  while (!path.empty() && path.back().isNumber())
    path = path.drop_back();
  return path;
}

StringRef lastWordOf(LabelPath path) {
  path = upToLastWord(path);
  return path.empty() ? StringRef() : path.back().text();
}

static int compareNumbers(StringRef a, StringRef b) {
  bool isNegative = a.consume_front("-");
  if (isNegative != b.consume_front("-"))
    return isNegative ? -1 : 1;
  int order = a.size() != b.size() ? (a.size() < b.size() ? -1 : 1) : a.compare(b);
  return isNegative ? -order : order;
}

int comparePaths(LabelPath a, LabelPath b) {
  for (size_t i = 0; i < a.size() && i < b.size(); ++i) {
    if (a[i] == b[i])
      continue;
    if (a[i].isNumber() != b[i].isNumber())
      return a[i].isNumber() ? -1 : 1;
    return a[i].isNumber() ? compareNumbers(a[i].text(), b[i].text()) : a[i].text().compare(b[i].text());
  }
  return static_cast<int>(a.size()) - static_cast<int>(b.size());
}

} // namespace tenon
