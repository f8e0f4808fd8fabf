//===- CForeignWords.cpp - Words of C that the subset does not have -------===//

#include "CForeignWords.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSwitch.h"

namespace tenon {

namespace {

/// What stands in the place of a word, with the parentheses behind it if it takes some.
enum class Place {
  Known,     ///< The word itself: it is not foreign.
  Nothing,   ///< Of a qualifier.
  Statement, ///< Nothing, also no `;` outside of functions.
  Number,    ///< Of an expression.
  Type,
};

} // namespace

static Place placeOf(llvm::StringRef word) {
  return llvm::StringSwitch<Place>(word)
      .Cases({"_Alignas", "_Complex", "__declspec"}, Place::Nothing)
      .Cases({"asm", "__asm__", "__asm"}, Place::Statement)
      .Cases({"_Alignof", "__alignof__", "_Generic", "__builtin_offsetof"}, Place::Number)
      .Cases({"typeof", "__typeof__", "__int128", "wchar_t", "_Decimal64"}, Place::Type)
      .Default(Place::Known);
}

/// Behind the parentheses that open there.
static size_t endOfParentheses(llvm::ArrayRef<CToken *> tokens, size_t begin) {
  size_t depth = 0;
  for (size_t i = begin; i < tokens.size(); ++i) {
    depth += tokens[i]->type == CTokenType::LeftParen ? 1 : 0;
    if (tokens[i]->type == CTokenType::RightParen && --depth == 0)
      return i + 1;
  }
  return begin;
}

static void become(CToken &token, size_t type, llvm::StringRef text) {
  token.type = type;
  token.text = text;
}

/// GCC has a second spelling for some words of C, such as `__const` and `__inline__`.
static void respellKeyword(CToken &token) {
  using Keyword = std::pair<llvm::StringRef, size_t>;
  if (token.type == CTokenType::Identifier && token.text.starts_with("__"))
    for (auto [word, type] : {Keyword("const", CTokenType::Const), Keyword("inline", CTokenType::Inline),
                              Keyword("restrict", CTokenType::Restrict), Keyword("signed", CTokenType::Signed),
                              Keyword("volatile", CTokenType::Volatile)})
      if (token.text.trim('_') == word)
        become(token, type, word);
}

/// These attributes only ask for warnings, guide the optimizer or promise something to it. Any other one may change
/// what the program does, as `packed`, `cleanup` and `constructor` do.
static bool isHarmlessAttribute(llvm::StringRef name) {
  return llvm::is_contained(
      llvm::split("access alloc_align alloc_size always_inline artificial cold const deprecated fallthrough flatten "
                  "format format_arg hot leaf malloc no_instrument_function noclone noinline nonnull nonstring "
                  "noreturn nothrow pure returns_nonnull sentinel unused used visibility warn_unused_result",
                  ' '),
      name.trim('_'));
}

static void remarkOnAlignment(const CToken &token, DiagnosticEngine &diagnostics) {
  diagnostics.remark(Warning::IgnoredConstruct, token.source.range,
                     "an alignment has no effect here, so sizes and offsets can be less than in the compiled program");
}

/// Reports what is not harmless in `((a, b(…)))`.
static void checkAttributes(llvm::ArrayRef<CToken *> list, DiagnosticEngine &diagnostics) {
  size_t depth = 0;
  for (const CToken *token : list)
    if (token->type == CTokenType::LeftParen)
      ++depth;
    else if (token->type == CTokenType::RightParen)
      --depth;
    else if (depth <= 2 && token->text.trim('_') == "aligned")
      remarkOnAlignment(*token, diagnostics);
    else if (depth <= 2 && token->type != CTokenType::Comma && !isHarmlessAttribute(token->text))
      diagnostics.error(token->source.range, "the attribute `" + token->text + "` is outside the subset of C");
}

/// A sanitizer reports it if a function of the program breaks such a promise. The prototypes of the system's functions
/// have them too, and are trusted.
static void remarkOnPromises(llvm::ArrayRef<CToken *> tokens, DiagnosticEngine &diagnostics) {
  llvm::StringMap<const CToken *> promises;
  const CToken *promise = nullptr;
  llvm::StringRef function;
  size_t braces = 0, parentheses = 0;
  for (auto [token, next] : llvm::zip(tokens, llvm::drop_begin(tokens))) {
    if (braces == 0 &&
        llvm::is_contained({"Noreturn", "noreturn", "nonnull", "returns_nonnull"}, token->text.trim('_')))
      promise = token;
    if (braces + parentheses == 0 && token->type == CTokenType::Identifier && next->type == CTokenType::LeftParen &&
        token->text.trim('_') != "attribute")
      function = token->text;
    if (bool defines = token->type == CTokenType::LeftBrace;
        braces == 0 && (defines || token->type == CTokenType::Semicolon)) {
      if (promise)
        promises[function] = promise;
      if (const CToken *made = defines && !function.empty() ? promises.lookup(function) : nullptr)
        diagnostics.remark(Warning::IgnoredConstruct, made->source.range,
                           "the promise `" + made->text + "` is not checked");
      promise = nullptr;
      function = "";
    }
    braces += token->type == CTokenType::LeftBrace ? 1 : 0;
    braces -= token->type == CTokenType::RightBrace && braces > 0 ? 1 : 0;
    parentheses += token->type == CTokenType::LeftParen ? 1 : 0;
    parentheses -= token->type == CTokenType::RightParen && parentheses > 0 ? 1 : 0;
  }
}

/// How many tokens at the front make a `_Pragma("…")`.
static size_t skipPragma(llvm::ArrayRef<CToken *> rest, DiagnosticEngine &diagnostics) {
  if (rest.size() < 4 || rest[0]->text != "_Pragma" || rest[2]->type != CTokenType::String ||
      endOfParentheses(rest, 1) != 4)
    return 0;
  llvm::StringRef word = rest[2]->text.ltrim("\" ").take_while([](char c) { return llvm::isAlpha(c) || c == '_'; });
  if (word == "pack" || word == "pop_macro")
    diagnostics.error(rest[0]->source.range, "`#pragma " + word + "` is outside the subset of C");
  return 4;
}

/// How many tokens at the front only speak of caches or of the order of accesses, which makes no difference under
/// sequential consistency: an alignment, or assembler that is a fence or a pause.
static size_t skipHardwareHint(llvm::ArrayRef<CToken *> rest) {
  bool isAssembler = rest[0]->type == CTokenType::Identifier && placeOf(rest[0]->text) == Place::Statement;
  if (!isAssembler && rest[0]->text != "_Alignas")
    return 0;
  size_t open = rest[1]->type == CTokenType::Volatile ? 2 : 1;
  if (rest[open]->type != CTokenType::LeftParen)
    return 0;
  size_t end = endOfParentheses(rest, open);
  for (size_t i = open + 1; isAssembler && i + 1 < end; ++i) {
    llvm::SmallVector<llvm::StringRef> words;
    llvm::SplitString(rest[i]->text, words, "\":;, \\");
    for (llvm::StringRef word : words)
      if (!llvm::is_contained({"mfence", "lfence", "sfence", "pause", "rep", "nop", "memory", "cc", "n", "t"}, word))
        return 0;
  }
  return end;
}

static void markWordOfThreads(CToken &token, bool isBeforeParenthesis) {
  if (token.text == "_Atomic")
    token.type = isBeforeParenthesis ? CTokenType::AtomicOf : CTokenType::Atomic;
  else if (token.text == "_Thread_local" || token.text == "__thread")
    token.type = CTokenType::ThreadLocal;
  else if (token.text.trim('_') == "typeof" && isBeforeParenthesis)
    token.type = CTokenType::Typeof;
}

std::vector<CToken *> withoutForeignWords(const std::vector<CToken *> &tokens, DiagnosticEngine &diagnostics) {
  std::vector<CToken *> result;
  auto typeAt = [&](size_t i) { return i < tokens.size() ? tokens[i]->type : antlr4::Token::EOF; };
  auto refuse = [&](const CToken &token, const llvm::Twine &what) {
    diagnostics.error(token.source.range, what + " outside the subset of C");
  };
  for (CToken *token : tokens)
    respellKeyword(*token);
  if (!tokens.empty())
    remarkOnPromises(tokens, diagnostics);
  size_t depth = 0;
  for (size_t i = 0; i < tokens.size(); ++i) {
    CToken &token = *tokens[i];
    llvm::ArrayRef rest = llvm::ArrayRef(tokens).drop_front(i);
    if (size_t skipped = std::max(skipPragma(rest, diagnostics), skipHardwareHint(rest))) {
      if (token.text == "_Alignas")
        remarkOnAlignment(token, diagnostics);
      i += skipped - 1;
      continue;
    }
    markWordOfThreads(token, typeAt(i + 1) == CTokenType::LeftParen);
    if (token.text == "__extension__" || token.text == "_Noreturn")
      continue;
    if ((token.text == "__attribute__" || token.text == "__attribute") && typeAt(i + 1) == CTokenType::LeftParen) {
      size_t end = endOfParentheses(tokens, i + 1);
      checkAttributes(llvm::ArrayRef(tokens).slice(i + 1, end - i - 1), diagnostics);
      i = end - 1;
      continue;
    }
    depth += token.type == CTokenType::LeftBrace ? 1 : 0;
    depth -= token.type == CTokenType::RightBrace && depth > 0 ? 1 : 0;
    bool isBehindBracket = i > 0 && typeAt(i - 1) == CTokenType::LeftBracket;
    if (isBehindBracket && (token.type == CTokenType::Static || token.type == CTokenType::Restrict)) {
      refuse(token, "`" + token.text + "` in the brackets of a parameter is");
      continue;
    }
    if (token.type == CTokenType::Question && typeAt(i + 1) == CTokenType::Colon) {
      refuse(token, "`?:` without an operand between is");
      become(token, CTokenType::BarBar, "||");
      result.push_back(&token);
      ++i;
      continue;
    }
    bool isWide = token.type == CTokenType::Identifier && (token.text == "L" || token.text == "u8") &&
                  (typeAt(i + 1) == CTokenType::Character || typeAt(i + 1) == CTokenType::String) &&
                  token.source.range.End == tokens[i + 1]->source.range.Start;
    if (isWide) {
      refuse(token, "wide characters are");
      continue;
    }
    Place place = token.type == CTokenType::Identifier ? placeOf(token.text) : Place::Known;
    bool isMember = i > 0 && (typeAt(i - 1) == CTokenType::Dot || typeAt(i - 1) == CTokenType::Arrow);
    if (place == Place::Known || isMember) {
      result.push_back(&token);
      continue;
    }
    bool isAssembler = token.text.contains("asm");
    refuse(token, (isAssembler ? "assembler (`" : "`") + token.text + (isAssembler ? "`) is" : "` is"));
    size_t word = i;
    if (place == Place::Statement && typeAt(i + 1) == CTokenType::Volatile)
      ++i;
    bool takesParentheses = typeAt(i + 1) == CTokenType::LeftParen && token.text != "wchar_t";
    if (takesParentheses)
      i = std::max(i, endOfParentheses(tokens, i + 1) - 1);
    if (place == Place::Statement && depth == 0 && typeAt(i + 1) == CTokenType::Semicolon)
      ++i;
    if (place == Place::Number)
      become(*tokens[word], CTokenType::Integer, "1");
    if (place == Place::Type)
      become(*tokens[word], CTokenType::Int, "int");
    if (place == Place::Number || place == Place::Type)
      result.push_back(tokens[word]);
  }
  return result;
}

} // namespace tenon
