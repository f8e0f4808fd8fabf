//===- RoughTokens.cpp - A tolerant tokenizer for C and C++ ---------------===//

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// Returns the length of the text through the next unescaped `closing` character or line break.
static size_t lengthUpTo(StringRef text, char closing) {
  size_t length = 1;
  while (length < text.size() && text[length] != closing && text[length] != '\n')
    length += text.substr(length).starts_with("\\\r\n") ? 3 : text[length] == '\\' ? 2 : 1;
  return length + 1;
}

std::vector<StringRef> roughTokensOf(StringRef text) {
  std::vector<StringRef> tokens;
  while (!(text = text.ltrim()).empty()) {
    char first = text.front();
    if (text.starts_with("/*")) {
      text = text.drop_front(2).split("*/").second;
    } else if (text.starts_with("//") || first == '#') {
      text = text.substr(lengthUpTo(text, '\n'));
    } else {
      StringRef word = text.take_while([&](char c) { return isAlnum(c) || c == '_' || (c == '\'' && isDigit(first)); });
      size_t length = first == '"' || first == '\'' ? lengthUpTo(text, first) : std::max<size_t>(word.size(), 1);
      text = text.substr(tokens.emplace_back(text.take_front(length)).size());
    }
  }
  return tokens;
}

} // namespace tenon::seq
