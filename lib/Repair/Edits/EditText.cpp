//===- EditText.cpp - How edits are written and described -----------------===//

#include "EditText.h"

#include "tenon/Front/Syntax/Tokens.h"

using namespace llvm;

namespace tenon {

std::string quote(StringRef text) {
  constexpr size_t MaxWords = 12;
  SmallVector<StringRef, 16> words;
  SplitString(text, words);
  return cat("`", join(ArrayRef(words).take_front(MaxWords), " "), words.size() > MaxWords ? " ...`" : "`");
}

std::string keyOf(StringRef text) {
  std::string key;
  for (const TextToken &token : tokenize(text))
    if (token.kind != TextToken::Kind::Comment)
      key += cat(token.text, " ");
  return key;
}

std::string placeIn(const Outline::Row &row, size_t at) {
  return row.steps.size() == 1       ? ""
         : at + 1 < row.steps.size() ? " before " + quote(row.steps[at].text)
                                     : " after " + quote(row.steps[at - 1].text);
}

SourceEdit EditText::edit(StringRef old, std::string text) const {
  return {static_cast<size_t>(old.data() - file.data()), old.size(), std::move(text)};
}

SourceEdit EditText::insertion(const Outline::Row &row, size_t at, StringRef step) const {
  StringRef next = row.steps[at].text, end = step.ends_with("}") && step.contains(';') ? "" : ";";
  if (row.alternative)
    return edit(next.take_front(0), cat(step, " -> "));
  step = step.rtrim(';');
  if (StringRef only = row.steps.front().text; row.lacksBraces)
    return edit(only, at == 0 ? cat("{ ", step, end, " ", only, " }") : cat("{ ", only, " ", step, end, " }"));
  return edit(next.take_front(0), next.empty() ? cat(gapBefore(row.steps[at - (at > 0)].text), step, end)
                                               : cat(step, end, gapBefore(next)));
}

SourceEdit EditText::removal(const Outline::Row &row, size_t at) const {
  StringRef step = row.steps[at].text, after = between(step.end(), row.steps[at + 1].text.begin());
  if (row.lacksBraces)
    return edit(step, "{}");
  if (after.empty() && !file.substr(step.end() - file.begin()).ltrim(" \t").starts_with("}"))
    return edit(between(between(file.begin(), step.begin()).rtrim().end(), step.end()), "");
  return edit(between(step.begin(), row.alternative ? after.end() : after.ltrim().begin()), "");
}

std::string EditText::gapBefore(StringRef statement) const {
  StringRef before = between(file.begin(), statement.begin()), line = before.substr(before.rfind('\n') + 1);
  return line.trim().empty() ? cat("\n", line) : " ";
}

std::string EditText::movedTo(StringRef text, StringRef place) const {
  auto marginOf = [&](StringRef part) {
    StringRef before = between(file.begin(), part.begin());
    return cat("\n", file.substr(before.rfind('\n') + 1).take_while([](char c) { return c == ' ' || c == '\t'; }));
  };
  return join(split(text, marginOf(text)), marginOf(place));
}

} // namespace tenon
