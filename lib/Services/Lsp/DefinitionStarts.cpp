//===- DefinitionStarts.cpp - The definitions of a text with errors -------===//

#include "Words.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::lsp {

/// Returns true if the token is a word that begins a definition. `check` and similar words count only at the start of
/// the text, or after `.`, `;` or `}`.
static bool startsDefinition(const TextToken &token, const TextToken *previous) {
  static const StringSet<> Always = {"const",   "range",      "set",     "progress",    "menu",     "animation",
                                     "fluent",  "assert",     "import",  "include",     "property", "deterministic",
                                     "minimal", "constraint", "compose", "ltl_property"};
  static const StringSet<> Contextual = {"component", "observer",  "channel", "struct", "operation", "given",
                                         "shared",    "invariant", "enum",    "union",  "typedef"};
  if (token.kind == TextToken::Kind::Keyword)
    return Always.contains(token.text) || Contextual.contains(token.text);
  bool isGoalWord =
      token.text == "check" || token.text == "repair" || token.text == "interface" || token.text == "contract";
  return (isGoalWord || token.text == "shared" || token.text == "invariant") &&
         (!previous || previous->text == "." || previous->text == ";" || previous->text == "}");
}

StringRef functionNameAt(ArrayRef<TextToken> tokens) {
  for (size_t i = 1; i + 1 < tokens.size() && !StringRef("={;.").contains(tokens[i - 1].text); ++i) {
    if (std::count(tokens[i - 1].text.end(), tokens[i].text.begin(), '\n'))
      break;
    if (tokens[i].kind == TextToken::Kind::LowerName && tokens[i + 1].text == "(")
      return tokens[i].text;
  }
  return {};
}

namespace {

/// Finds where definitions begin: after the period or semicolon that ends the previous one, at their keywords, and at a
/// name that begins a line and is followed by `=` or `(`.
class DefinitionStarts {
public:
  DefinitionStarts(StringRef source, ArrayRef<TextToken> all) : text(source), tokens(all) {}

  std::vector<size_t> find() {
    for (size_t i = 0; i < tokens.size(); ++i)
      if (tokens[i].kind != TextToken::Kind::Comment) {
        if (!isInBracedDefinition && bracketDepth == 0) {
          isInBracedDefinition = !functionNameAt(tokens.drop_front(i)).empty();
          if (isInBracedDefinition || definitionBeginsAt(i))
            starts.push_back(i);
        }
        updateNesting(tokens[i]);
        if (definitionEndsAt(i)) {
          bracketDepth = 0;
          isInBracedDefinition = false;
          starts.push_back(i + 1);
        }
        previousToken = &tokens[i];
      }
    return std::move(starts);
  }

private:
  bool hasLineBreakBetween(const TextToken &first, const TextToken &second) const {
    return text
        .slice(static_cast<size_t>(first.text.end() - text.data()),
               static_cast<size_t>(second.text.begin() - text.data()))
        .contains('\n');
  }
  bool definitionBeginsAt(size_t i) const {
    static const StringSet<> Modifiers = {"property", "deterministic", "minimal", "compose"};
    const TextToken &token = tokens[i];
    if (previousToken && Modifiers.contains(previousToken->text))
      return false;
    if (token.text == "||" || startsDefinition(token, previousToken))
      return true;
    bool isNamed = token.kind == TextToken::Kind::UpperName && i + 1 < tokens.size() &&
                   (tokens[i + 1].text == "=" || tokens[i + 1].text == "(");
    bool endsBefore =
        previousToken && (previousToken->kind != TextToken::Kind::Operator || previousToken->text == ")" ||
                          previousToken->text == "]" || previousToken->text == "}" || previousToken->text == ">");
    return isNamed && endsBefore && previousToken->kind != TextToken::Kind::Keyword &&
           hasLineBreakBetween(*previousToken, token);
  }
  void updateNesting(const TextToken &token) {
    if (is_contained({"component", "struct", "union", "enum"}, token.text) && token.kind == TextToken::Kind::Keyword)
      isInBracedDefinition = true;
    if (token.text == "{" || token.text == "(" || token.text == "[")
      ++bracketDepth;
    if ((token.text == "}" || token.text == ")" || token.text == "]") && bracketDepth > 0)
      --bracketDepth;
  }
  bool definitionEndsAt(size_t i) const {
    const TextToken &token = tokens[i];
    bool isLast = i + 1 == tokens.size();
    if (token.text == "given" && token.kind == TextToken::Kind::Keyword)
      return true;
    if (token.text == ";")
      return bracketDepth == 0;
    if (token.text == "}")
      return isInBracedDefinition && bracketDepth == 0 && (isLast || tokens[i + 1].text != "=");
    if (token.text != "." || (!isLast && tokens[i + 1].text.begin() == token.text.end()))
      return false;
    // A period at the end of a line ends the definition even inside brackets, so that an unclosed one does not swallow
    // the rest of the file.
    return bracketDepth == 0 || (!isLast && hasLineBreakBetween(token, tokens[i + 1]));
  }

  StringRef text;
  ArrayRef<TextToken> tokens;
  std::vector<size_t> starts = {0};
  size_t bracketDepth = 0;
  bool isInBracedDefinition = false;
  const TextToken *previousToken = nullptr;
};

} // namespace

std::vector<size_t> definitionStartsIn(StringRef text, ArrayRef<TextToken> tokens) {
  return DefinitionStarts(text, tokens).find();
}

} // namespace tenon::lsp
