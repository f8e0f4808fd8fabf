//===- Phrases.cpp - The simple statements and conditions of a text -------===//

#include "Phrases.h"

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Returns the number of tokens in the braced initializer that starts `tokens`, or 0 if the brace opens a block.
static size_t lengthOfInitializer(ArrayRef<StringRef> tokens, StringRef before) {
  if (is_contained({")", "else", "do", ";", "{", "}"}, before))
    return 0;
  int depth = 0;
  for (auto [i, token] : enumerate(tokens)) {
    if (token == ";")
      break;
    if ((depth += (token == "{") - (token == "}")) == 0)
      return i + 1;
  }
  return 0;
}

Phrases::Phrases(StringRef text) {
  enum class Bracket : uint8_t { Block, Head, Other };
  SmallVector<Bracket> open{Bracket::Block};
  std::vector<StringRef> tokens = roughTokensOf(text);
  bool isInPhrase = false;
  auto add = [&](StringRef token) {
    if (std::exchange(isInPhrase, true))
      all.back().text = StringRef(all.back().text.begin(), token.end() - all.back().text.begin());
    else
      all.push_back({token, open.back() == Bracket::Head});
  };
  // Conditional compilation can leave brackets unbalanced.
  auto close = [&] { return open.size() > 1 ? open.pop_back_val() : Bracket::Block; };
  for (size_t i = 0; i < tokens.size(); ++i) {
    StringRef token = tokens[i];
    bool beginsHead =
        is_contained({"if", "while", "for", "switch"}, token) && i + 1 < tokens.size() && tokens[i + 1] == "(";
    if (size_t length = token == "{" && i ? lengthOfInitializer(ArrayRef(tokens).drop_front(i), tokens[i - 1]) : 0) {
      add(token);
      add(tokens[i += length - 1]);
    } else if (beginsHead || token == "{") {
      open.push_back(beginsHead ? Bracket::Head : Bracket::Block);
      i += beginsHead;
      isInPhrase = false;
    } else if (token == "}") {
      close();
      all.push_back({token});
      isInPhrase = false;
    } else if ((token == ")" && close() == Bracket::Head) || (token == ";" && open.back() != Bracket::Other) ||
               token == "else" || token == "do") {
      isInPhrase = false;
    } else {
      add(token);
      if (token == "(")
        open.push_back(Bracket::Other);
    }
  }
}

SourcePhrase Phrases::around(const char *point) const {
  auto found = partition_point(all, [&](const SourcePhrase &phrase) { return phrase.text.end() <= point; });
  return found == all.end() ? SourcePhrase{{point, 0}} : *found;
}

} // namespace tenon::seq::bitcode
