//===- BrokenText.cpp - The pieces of a text that cannot be parsed --------===//

#include "BrokenText.h"

#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemoryBuffer.h"

#include <algorithm>

using namespace llvm;

namespace tenon {

namespace {

/// A part of a text, parsed as if it were a file. All positions point into the original text.
struct ParsedPart {
  explicit ParsedPart(StringRef text) : textCopy(text), originalBegin(text.begin()) {
    unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBuffer(textCopy), SMLoc());
    for (const ast::Definition *definition : parseSource(sources, id, context, diagnostics).definitions)
      definitions.push_back({positionInOriginal(definition->range.Start), positionInOriginal(definition->range.End),
                             definition->name.name});
    for (const Diagnostic &one : diagnostics.all())
      if (one.severity == Severity::Error &&
          (!error || positionInOriginal(one.range.Start) < positionInOriginal(error->range.Start)))
        error = &one;
  }

  const char *positionInOriginal(SMLoc place) const {
    return place.isValid() ? originalBegin + (place.getPointer() - textCopy.data()) : originalBegin;
  }

  struct Definition {
    const char *begin, *end;
    StringRef name;
  };
  std::vector<Definition> definitions; ///< The definitions, including those that the parser recovered.
  const Diagnostic *error = nullptr;   ///< The first error in the text, or null.

private:
  std::string textCopy;
  const char *originalBegin;
  SourceMgr sources;
  DiagnosticEngine diagnostics{sources};
  ast::AstContext context;
};

} // namespace

static bool parsesAlone(const char *begin, const char *end) {
  return ParsedPart(StringRef(begin, end - begin)).error == nullptr;
}

static size_t countTokensBefore(const char *place, ArrayRef<TextToken> tokens) {
  return partition_point(tokens, [&](const TextToken &token) { return token.text.begin() < place; }) - tokens.begin();
}

/// Returns the number of tokens in the bracketed group at the start of `tokens`, or 0 if there is none or it is never
/// closed.
static size_t bracketedTokenCount(ArrayRef<TextToken> tokens, StringRef open, StringRef close) {
  int depth = 0;
  for (auto [i, token] : enumerate(tokens)) {
    depth += int(token.text == open) - int(token.text == close);
    if (depth <= 0)
      return i == 0 ? 0 : i + 1;
  }
  return 0;
}

/// Returns the name in the definition head that starts `tokens`, such as `const N =` or `||P(N=1) =`. Returns an empty
/// string if there is no head.
static StringRef nameInDefinitionHead(ArrayRef<TextToken> tokens) {
  ArrayRef<TextToken> rest = tokens.drop_while([](const TextToken &token) {
    return token.kind == TextToken::Kind::Keyword || token.text == "||" || token.text == "component";
  });
  if (rest.empty() || rest.front().kind != TextToken::Kind::UpperName)
    return {};
  size_t next = 1 + bracketedTokenCount(rest.drop_front(), "(", ")");
  bool isHead = next < rest.size() && rest[next].text == (tokens.front().text == "component" ? "{" : "=");
  return isHead ? rest.front().text : StringRef();
}

/// Returns true if `name = …` is a local process of the unfinished definition in `before`, as `Q` is in `P = (a -> Q),
/// Q = …`, and so does not start a new definition.
static bool isLocalProcessOf(StringRef name, ArrayRef<TextToken> before) {
  auto uses = [&](StringRef word) { return std::ranges::count(before, word, &TextToken::text); };
  if (nameInDefinitionHead(before).empty() || is_contained({"||", "fluent"}, before.front().text) ||
      before.back().text == ".")
    return false;
  return uses(name) > 0 || (before.back().text == "," && uses("{") == uses("}"));
}

/// Returns true if a definition begins at token `i` of a text with syntax errors. The parser may swallow a definition
/// while recovering from an error, so `NAME =` also counts at the start of a line or after a caption such as `Answer:`.
static bool beginsDefinition(ArrayRef<TextToken> tokens, size_t i, const ParsedPart &parsed) {
  auto beginsLine = [&](size_t at) {
    return at == 0 || at == tokens.size() ||
           is_contained(make_range(tokens[at - 1].text.end(), tokens[at].text.begin()), '\n');
  };
  bool isFound = std::ranges::count(parsed.definitions, tokens[i].text.begin(), &ParsedPart::Definition::begin) > 0;
  // The last word of a line does not begin a definition, since it may be prose, as in the heading `Safety property`.
  if (!beginsLine(i) && tokens[i - 1].text != ":")
    return isFound && !beginsLine(i + 1);
  StringRef name = nameInDefinitionHead(tokens.drop_front(i));
  return isFound || (!name.empty() && !isLocalProcessOf(name, tokens.take_front(i)));
}

/// Returns the first broken piece: the text after the leading intact definitions, up to the next definition after an
/// error.
static StringRef firstBrokenPart(StringRef text, ArrayRef<TextToken> tokens, const ParsedPart &parsed) {
  const char *begin = text.begin();
  for (const ParsedPart::Definition &definition : parsed.definitions) {
    size_t size = countTokensBefore(definition.end, tokens);
    if (size == 0 || !parsesAlone(begin, definition.end))
      break;
    // Treat an unfinished `const N =` as broken even though it parsed: the parser took the next definition's name as
    // its value.
    if (tokens[size - 1].kind != TextToken::Kind::Keyword && !nameInDefinitionHead(tokens.drop_front(size - 1)).empty())
      break;
    begin = definition.end;
    tokens = tokens.drop_front(size);
  }
  for (size_t i = 0; i < tokens.size(); i += std::max<size_t>(1, bracketedTokenCount(tokens.drop_front(i), "{", "}")))
    if (const char *end = tokens[i].text.begin(); beginsDefinition(tokens, i, parsed) && !parsesAlone(begin, end))
      return {begin, size_t(end - begin)};
  return {begin, size_t(text.end() - begin)};
}

static StringRef nameDefinedBy(StringRef part, ArrayRef<TextToken> tokens, const ParsedPart &parsed) {
  for (const ParsedPart::Definition &definition : parsed.definitions)
    if (part.begin() <= definition.begin && definition.end <= part.end())
      return definition.name;
  for (; !tokens.empty(); tokens = tokens.drop_front())
    if (StringRef name = nameInDefinitionHead(tokens); !name.empty())
      return name;
  return {};
}

std::vector<BrokenPiece> findBrokenPieces(StringRef text) {
  auto offsetOf = [&](const char *place) { return size_t(place - text.begin()); };
  std::vector<BrokenPiece> pieces;
  for (StringRef rest = text; pieces.size() < MaxSyntaxErrors; rest = text.drop_front(pieces.back().end)) {
    ParsedPart parsed(rest);
    if (!parsed.error)
      break;
    std::vector<TextToken> tokens = tokenize(rest);
    erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
    StringRef part = firstBrokenPart(rest, tokens, parsed);
    ArrayRef<TextToken> own = ArrayRef(tokens)
                                  .take_front(countTokensBefore(part.end(), tokens))
                                  .drop_front(countTokensBefore(part.begin(), tokens));
    // Keep the error position within the piece, since the parser may notice a missing token only in the next
    // definition.
    const char *place = parsed.positionInOriginal(parsed.error->range.Start);
    if (!own.empty())
      place = std::min(place, own.back().text.end());
    pieces.push_back({offsetOf(part.begin()), offsetOf(part.end()), offsetOf(place), parsed.error->message,
                      nameDefinedBy(part, own, parsed).str()});
  }
  return pieces;
}

} // namespace tenon
