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
  enum class Bracket : uint8_t { Block, ControlHeader, Other };
  SmallVector<Bracket> open{Bracket::Block};
  std::vector<StringRef> tokens = roughTokensOf(text);
  bool isInPhrase = false;
  auto add = [&](StringRef token) {
    if (std::exchange(isInPhrase, true))
      sortedPhrases.back().text =
          StringRef(sortedPhrases.back().text.begin(), token.end() - sortedPhrases.back().text.begin());
    else
      sortedPhrases.push_back({token, open.back() == Bracket::ControlHeader});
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
      open.push_back(beginsHead ? Bracket::ControlHeader : Bracket::Block);
      i += beginsHead;
      isInPhrase = false;
    } else if (token == "}") {
      close();
      sortedPhrases.push_back({token});
      isInPhrase = false;
    } else if ((token == ")" && close() == Bracket::ControlHeader) || (token == ";" && open.back() != Bracket::Other) ||
               token == "else" || token == "do") {
      isInPhrase = false;
    } else {
      add(token);
      if (token == "(")
        open.push_back(Bracket::Other);
    }
  }
}

SourcePhrase Phrases::phraseAtOrAfter(const char *point) const {
  auto found = partition_point(sortedPhrases, [&](const SourcePhrase &phrase) { return phrase.text.end() <= point; });
  return found == sortedPhrases.end() ? SourcePhrase{{point, 0}} : *found;
}

} // namespace tenon::seq::bitcode
