//===- Words.cpp - The tokens of a text that is being typed ---------------===//

#include "Words.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::lsp {

static constexpr char FileSeparator[] = ";";

static void appendComment(std::string &comment, StringRef token) {
  if (token.consume_front("/*"))
    token.consume_back("*/");
  comment += (comment.empty() ? "" : " ") + token.ltrim("/*").trim().str();
}

void Words::append(StringRef text, ArrayRef<TextToken> tokens, bool isLibrary) {
  if (!words.empty())
    words.push_back({{TextToken::Kind::Operator, FileSeparator}, /*beginsLine=*/true});
  lastFileStart = words.size();
  size_t firstOfLine = lastFileStart;
  const char *previous = text.begin();
  std::string above;
  for (const TextToken &token : tokens) {
    if (token.text.empty() || token.text.begin() < previous)
      continue;
    size_t breaks = std::count(previous, token.text.begin(), '\n');
    bool beginsLine = breaks > 0 || previous == text.begin();
    previous = token.text.end();
    if (breaks > 1)
      above.clear();
    if (token.kind == TextToken::Kind::Comment) {
      appendComment(beginsLine || firstOfLine == words.size() ? above : words[firstOfLine].comment, token.text);
      continue;
    }
    if (beginsLine)
      firstOfLine = words.size();
    bool isInFirstColumn = token.text.begin() == text.begin() || token.text.begin()[-1] == '\n';
    words.push_back({token, beginsLine, isInFirstColumn, isLibrary});
    words.back().comment = std::exchange(above, "");
    // Split `>>` into two tokens, since it may close two types, as in `list<set<Key>>`.
    if (token.text == ">>") {
      words.back().text = token.text.take_front();
      words.push_back({{token.kind, token.text.take_back()}});
    }
  }
  pairBrackets();
  findDefinitions(text, tokens);
}

void Words::findDefinitions(StringRef text, ArrayRef<TextToken> tokens) {
  std::vector<size_t> starts = definitionStartsIn(text, tokens);
  size_t next = words.size();
  for (size_t at = words.size(); at > lastFileStart; --at) {
    Word &word = words[at - 1];
    // A definition may start at a comment. The start then moves to the token after the comment.
    for (;
         !starts.empty() && (starts.back() >= tokens.size() || tokens[starts.back()].text.begin() > word.text.begin());
         starts.pop_back())
      next = at;
    if (beginsDefinition(at))
      next = at;
    word.nextDefinition = next;
  }
}

void Words::pairBrackets() {
  std::vector<size_t> braces, others;
  auto closeAll = [&](size_t at) {
    for (size_t brace : braces)
      words[brace].matchingBracket = at;
    braces.clear();
    others.clear();
  };
  auto pair = [&](std::vector<size_t> &open, size_t at) {
    words[at].matchingBracket = open.back();
    words[open.back()].matchingBracket = at;
    open.pop_back();
  };
  for (size_t at = lastFileStart; at < words.size(); ++at) {
    StringRef word = text(at);
    if (beginsDefinition(at))
      closeAll(at);
    if (!braces.empty())
      words[at].enclosingBrace = braces.back();
    if (word == "{")
      braces.push_back(at);
    else if (word == "(" || word == "[")
      others.push_back(at);
    else if (word == "}" && !braces.empty())
      pair(braces, at);
    else if ((word == ")" || word == "]") && !others.empty() && text(others.back()) == (word == ")" ? "(" : "["))
      pair(others, at);
  }
  closeAll(words.size());
}

const Words::Word &Words::operator[](size_t at) const {
  static const Word None;
  return at < words.size() ? words[at] : None;
}

bool Words::isName(size_t at) const {
  using enum TextToken::Kind;
  return is_contained({Keyword, UpperName, LowerName}, (*this)[at].kind);
}

size_t Words::indexAtCursor(const char *place) const {
  size_t at = std::partition_point(words.begin() + static_cast<ptrdiff_t>(lastFileStart), words.end(),
                                   [&](const Word &word) { return word.text.end() < place; }) -
              words.begin();
  return text(at).end() == place && !isName(at) ? at + 1 : at;
}

std::string Words::spelling(size_t begin, size_t end) const {
  constexpr size_t MostWords = 80;
  std::string line;
  for (size_t at = begin; at < std::min({end, begin + MostWords, size()}); ++at)
    line += (at > begin && text(at - 1).end() != text(at).begin() ? " " : "") + text(at).str();
  return line;
}

StringRef Words::commentAt(size_t at) const {
  // Search only a few tokens back for the start of the line, since a long line's comment rarely describes its later
  // parts.
  for (size_t back = 0; back < tuning::MaxTokensBackToLineComment && back <= at && text(at - back) != "{"; ++back)
    if ((*this)[at - back].beginsLine)
      return (*this)[at - back].comment;
  return "";
}

size_t Words::endOfBlock(size_t at) const {
  std::optional<size_t> brace = (*this)[at].enclosingBrace;
  return brace ? *words[*brace].matchingBracket : size();
}

bool Words::isFileSeparator(size_t at) const {
  return text(at).data() == FileSeparator;
}

bool Words::beginsDefinition(size_t at) const {
  return (*this)[at].isInFirstColumn && isName(at + 1) &&
         is_contained({"component", "given", "shared", "channel", "struct", "union", "invariant", "check"}, text(at));
}

} // namespace tenon::lsp
