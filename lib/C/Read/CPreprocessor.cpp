//===- CPreprocessor.cpp - Directives and macros of C ---------------------===//

#include "CPreprocessor.h"

#include "CLines.h"
#include "CThreadHeaders.h"

#include "tenon/Front/Syntax/ByteStream.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

namespace {

class CPreprocessor {
public:
  CPreprocessor(const CSurroundings &outside, ast::AstContext &astContext, DiagnosticEngine &engine,
                std::deque<CToken> &result, llvm::StringSet<> &included)
      : surroundings(outside), context(astContext), diagnostics(engine), output(result),
        includedStandardHeaders(included) {}

  bool run(llvm::StringRef text);

private:
  struct PreprocessingToken {
    size_t type = 0;
    llvm::StringRef text;
    SourceSpan source;
    bool hasLeadingSpace = false; ///< True if white space precedes the token.
    bool isExpansionDisabled =
        false; ///< True if the token names a macro within that macro's own expansion, so it is never expanded.

    bool isName() const { return llvm::isAlpha(text.front()) || text.front() == '_'; }
  };
  using TokenVector = std::vector<PreprocessingToken>;
  struct Macro {
    llvm::StringRef unparsedDefinition; ///< The unparsed definition of a standard macro, which is parsed on first use.
    TokenVector body;
    std::vector<llvm::StringRef> parameters;
    bool hasParameters = false, isVariadic = false;
    bool isBeingExpanded = false;   ///< True while the macro is being expanded.
    bool isFromCommandLine = false; ///< True if the macro was defined outside the source files, as with `-D`.
    bool isStandard = false;
  };
  /// The tokens that remain to be read, in reverse order.
  struct PendingTokens {
    TokenVector reversedTokens;
    /// The macros being expanded, each with the size to which `reversedTokens` has shrunk when its expansion ends.
    std::vector<std::pair<Macro *, size_t>> activeExpansions;

    void endFinishedExpansions() {
      for (; !activeExpansions.empty() && activeExpansions.back().second >= reversedTokens.size();
           activeExpansions.pop_back())
        activeExpansions.back().first->isBeingExpanded = false;
    }
  };
  struct Conditional {
    bool isActive, skipsRemainingBranches, hasElse;
    llvm::SMRange directiveRange;
  };

  TokenVector lex(llvm::StringRef text, bool isInDirective);
  void readFile(llvm::StringRef text);
  void expandAndEmit(llvm::ArrayRef<PreprocessingToken> words);
  void emit(const PreprocessingToken &word);
  void fail(llvm::SMRange where, const llvm::Twine &message);

  bool isSkipping() const { return !conditionals.empty() && !conditionals.back().isActive; }
  bool isBetweenDeclarations() const {
    return bracketDepth == 0 && (output.empty() || output.back().text == ";" || output.back().text == "}");
  }
  void handleDirective(const PreprocessingToken &line, llvm::StringRef file);
  void handleConditional(llvm::StringRef name, llvm::ArrayRef<PreprocessingToken> rest, llvm::SMRange where);
  bool evaluateCondition(llvm::StringRef name, llvm::ArrayRef<PreprocessingToken> rest, llvm::SMRange where);
  bool isDefined(const PreprocessingToken &name);
  void recordTestedName(const PreprocessingToken &name);
  void defineMacro(llvm::ArrayRef<PreprocessingToken> words);
  bool readParameters(llvm::ArrayRef<PreprocessingToken> &words, Macro &macro);
  bool includeStandard(llvm::StringRef header);
  void include(llvm::ArrayRef<PreprocessingToken> rest, llvm::SMRange where);

  PreprocessingToken popToken(PendingTokens &pending);
  TokenVector expand(llvm::ArrayRef<PreprocessingToken> words);
  void expandNext(PendingTokens &pending, TokenVector &result);
  std::optional<std::vector<TokenVector>> readArguments(PendingTokens &pending, const Macro &macro,
                                                        const PreprocessingToken &name);
  TokenVector substitute(const Macro &macro, llvm::ArrayRef<TokenVector> arguments, const PreprocessingToken &name);
  PreprocessingToken synthesizeToken(const std::string &text, const PreprocessingToken &name);
  void recordExpansionSpelling(TokenVector &words, llvm::SMRange use);
  static std::string spell(llvm::ArrayRef<PreprocessingToken> words);

  const CSurroundings &surroundings;
  ast::AstContext &context;
  DiagnosticEngine &diagnostics;
  std::deque<CToken> &output;
  llvm::StringSet<> &includedStandardHeaders;
  llvm::StringMap<Macro> macros;
  std::vector<Conditional> conditionals; ///< The open conditionals of the current file.
  llvm::DenseSet<const char *> pragmaOnceFiles;
  /// The standard headers included so far. Including one again does not undo an `#undef`.
  llvm::StringSet<> headersWithMacrosDefined;
  FollowedDirectives directiveLog;
  size_t expansionSize = 0;
  unsigned nestingDepth = 0, macroPieceCount = 0, errorCount = 0;
  int bracketDepth = 0;
  bool isExpansionSynthesized =
      false; ///< True if the current macro use expands to text that appears nowhere in the source.
  bool isInCondition = false;

  /// The limit on the tokens and characters that all macros and headers may produce, since they can double the text
  /// with each line.
  static constexpr size_t MaxExpansionSize = 1'000'000;
  bool chargeExpansion(size_t words, llvm::SMRange where) {
    if (expansionSize > MaxExpansionSize)
      return false;
    expansionSize += 1 + (nestingDepth > MaxNesting ? MaxExpansionSize : words);
    if (expansionSize > MaxExpansionSize)
      fail(where, "macros or headers are nested too deeply here, or make too long a text");
    return expansionSize <= MaxExpansionSize;
  }
};

} // namespace

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

CPreprocessor::TokenVector CPreprocessor::lex(llvm::StringRef text, bool isInDirective) {
  std::string joined = withLinesJoined(text);
  std::string shown = maskInertDelimiters(joined, isInDirective);
  ByteStream bytes(shown);
  ByteLexer<grammar::TenonCLexer> lexer(&bytes);
  lexer.removeErrorListeners();
  TokenVector result;
  for (size_t previous = 0; !lexer.hitEOF;) {
    lexer.nextToken();
    size_t begin = lexer.tokenStartCharIndex, end = bytes.tokenEnd();
    if (begin >= text.size() || lexer.type == SIZE_MAX || lexer.type == antlr4::Lexer::SKIP)
      break;
    llvm::StringRef seen = llvm::StringRef(joined).slice(begin, end);
    PreprocessingToken word{lexer.type, text.slice(begin, end), SourceSpan::of(text.slice(begin, end)),
                            joined.find_first_not_of(ByteStream::HiddenByte, previous) < begin};
    size_t joint = seen.find(ByteStream::HiddenByte);
    if (joint != llvm::StringRef::npos && word.type != CTokenType::Directive) {
      std::string spelling = seen.str();
      llvm::erase(spelling, ByteStream::HiddenByte);
      word.text = context.copy(llvm::StringRef(spelling));
    }
    if (word.type == CTokenType::UnterminatedComment) {
      diagnostics.error(SourceSpan::of(text.substr(begin, 2)).range, "this comment is not closed");
    } else if (word.type == CTokenType::LineComment) {
      if (llvm::StringRef more = seen.substr(joint).ltrim(ByteStream::HiddenByte).ltrim();
          !more.empty() && !more.starts_with("//"))
        diagnostics.warning(Warning::RunawayComment, SourceSpan::of(text.substr(begin + joint, 1)).range,
                            "this `\\` makes the next line a part of the comment");
    } else if (word.type != CTokenType::BlockComment) {
      previous = end;
      if (word.text == "#" && !word.hasLeadingSpace && !result.empty() && result.back().text == "#")
        result.back().text = "##";
      else
        result.push_back(word);
    }
  }
  return result;
}

void CPreprocessor::fail(llvm::SMRange where, const llvm::Twine &message) {
  constexpr unsigned MaxReportedErrors = 100;
  if (++errorCount <= MaxReportedErrors)
    diagnostics.error(where, message);
}

void CPreprocessor::emit(const PreprocessingToken &word) {
  if (word.type == CTokenType::UnterminatedString)
    return fail(word.source.range, "this string is not closed on its line");
  if (word.type == CTokenType::UnterminatedCharacter)
    return fail(word.source.range, "this character is not closed");
  if (word.type == CTokenType::Unexpected && llvm::isPrint(word.text.front()))
    return fail(word.source.range, "unexpected character `" + word.text + "`");
  if (word.type == CTokenType::Unexpected)
    return fail(word.source.range, "unexpected byte: this does not look like C");
  bracketDepth += (word.text == "{" || word.text == "(") - (word.text == "}" || word.text == ")");
  output.emplace_back(word.type, word.text, word.source);
}

/// Expands the text between two directives.
void CPreprocessor::expandAndEmit(llvm::ArrayRef<PreprocessingToken> words) {
  PendingTokens pending{{words.rbegin(), words.rend()}, {}};
  for (TokenVector result; !pending.reversedTokens.empty(); result.clear()) {
    llvm::SMLoc start = pending.reversedTokens.back().source.range.Start;
    isExpansionSynthesized = false;
    expandNext(pending, result);
    if (isExpansionSynthesized)
      recordExpansionSpelling(result, {start, words.drop_back(pending.reversedTokens.size()).back().source.range.End});
    for (const PreprocessingToken &word : result)
      emit(word);
  }
}

void CPreprocessor::readFile(llvm::StringRef text) {
  llvm::SaveAndRestore outer(conditionals, {});
  TokenVector words = lex(text, false);
  if (nestingDepth > 0 && !words.empty() && !chargeExpansion(words.size(), words.front().source.range))
    return;
  for (llvm::ArrayRef rest(words); !rest.empty();) {
    auto plain = rest.take_until([](const PreprocessingToken &word) { return word.type == CTokenType::Directive; });
    if (plain.empty())
      handleDirective(rest.front(), text);
    else if (!isSkipping())
      expandAndEmit(plain);
    rest = rest.drop_front(std::max<size_t>(plain.size(), 1));
  }
  for (const Conditional &open : conditionals)
    diagnostics.error(open.directiveRange, "this `#if` has no `#endif`");
}

bool CPreprocessor::run(llvm::StringRef text) {
  for (const auto &[name, value] : surroundings.macros) {
    TokenVector words = lex(context.copy(llvm::StringRef((llvm::Twine(name) + " " + value).str())), true);
    llvm::ArrayRef<PreprocessingToken> rest = llvm::ArrayRef(words).drop_front(!words.empty());
    Macro macro;
    if (words.empty() || !readParameters(rest, macro)) {
      fail({}, "`" + llvm::Twine(name) + "` is no name of a macro, with or without parameters");
      continue;
    }
    macro.body = rest;
    macro.isFromCommandLine = true;
    macros[words.front().text] = std::move(macro);
    directiveLog.push_back({"define " + spell(words)});
  }
  includeStandard("");
  readFile(text);
  for (FollowedDirective &directive : directiveLog)
    for (MacroName &tested : directive.names)
      tested.isDefinedAtEnd = macros.contains(tested.name);
  if (surroundings.followed)
    *surroundings.followed = std::move(directiveLog);
  return errorCount == 0;
}

//===----------------------------------------------------------------------===//
// Directives
//===----------------------------------------------------------------------===//

void CPreprocessor::handleDirective(const PreprocessingToken &line, llvm::StringRef file) {
  TokenVector words = lex(line.text.substr(line.text.find_first_of("#:") + 1), true);
  if (words.empty())
    return;
  llvm::StringRef name = words.front().text;
  llvm::ArrayRef<PreprocessingToken> rest = llvm::ArrayRef(words).drop_front();
  llvm::SMRange where(line.source.range.Start, words.front().source.range.End);
  if (llvm::is_contained({"if", "ifdef", "ifndef", "else", "elif", "elifdef", "elifndef", "endif"}, name))
    return handleConditional(name, rest, where);
  if (isSkipping() || name == "line" || words.front().type == CTokenType::Integer)
    return;
  llvm::StringRef first = rest.empty() ? "" : rest.front().text;
  if (name == "undef")
    directiveLog.push_back({spell(words)});
  else if (auto known = macros.find(first);
           name == "define" && !rest.empty() && (known == macros.end() || !known->second.isFromCommandLine))
    directiveLog.push_back({spell(words), {}, {{first.str(), rest.front().source.range, MacroName::Origin::Program}}});
  if ((name == "define" || name == "undef") && (rest.empty() || !rest.front().isName()))
    diagnostics.error(where, "`#" + name + "` needs a name");
  else if (name == "define")
    defineMacro(rest);
  else if (name == "undef")
    macros.erase(first);
  else if (name == "include")
    include(rest, where);
  else if (name == "error")
    diagnostics.error(where, "this directive says that there is an error");
  else if (name == "warning")
    diagnostics.warning(Warning::WarningDirective, where, spell(rest));
  else if (name != "pragma")
    diagnostics.error(where, "the directive `#" + name + "` is outside the subset of C");
  else if (first == "omp")
    diagnostics.remark(Warning::IgnoredConstruct, where, "OpenMP is ignored, so this code is checked in one thread");
  else if (first == "once")
    pragmaOnceFiles.insert(file.data());
  else if (first == "pack" || first == "pop_macro")
    diagnostics.error(where, "`#pragma " + first + "` is outside the subset of C");
}

void CPreprocessor::handleConditional(llvm::StringRef name, llvm::ArrayRef<PreprocessingToken> rest,
                                      llvm::SMRange where) {
  if (name.starts_with("if"))
    conditionals.push_back({false, isSkipping(), false, where});
  if (conditionals.empty()) {
    diagnostics.error(where, "`#" + name + "` without `#if`");
    return;
  }
  if (name == "endif")
    return conditionals.pop_back();
  Conditional &open = conditionals.back();
  if (std::exchange(open.hasElse, name == "else"))
    diagnostics.error(where, "`#" + name + "` after `#else`");
  open.isActive = !open.skipsRemainingBranches && (name == "else" || evaluateCondition(name, rest, where));
  open.skipsRemainingBranches |= open.isActive;
}

void CPreprocessor::recordTestedName(const PreprocessingToken &name) {
  using Origin = MacroName::Origin;
  std::vector<MacroName> &names = directiveLog.back().names;
  if (!name.isName() || llvm::any_of(names, [&](const MacroName &known) { return known.name == name.text; }))
    return;
  auto found = macros.find(name.text);
  names.push_back({name.text.str(), name.source.range,
                   found == macros.end()      ? Origin::Undefined
                   : found->second.isStandard ? Origin::Standard
                                              : Origin::Program});
}

bool CPreprocessor::isDefined(const PreprocessingToken &name) {
  recordTestedName(name);
  return macros.contains(name.text);
}

bool CPreprocessor::evaluateCondition(llvm::StringRef name, llvm::ArrayRef<PreprocessingToken> rest,
                                      llvm::SMRange where) {
  directiveLog.push_back({(name.substr(name.find("if")) + " " + spell(rest)).str()});
  if (name.ends_with("def") && !rest.empty())
    return directiveLog.back().conditionValue.emplace(isDefined(rest.front()) != name.ends_with("ndef"));
  llvm::SaveAndRestore inside(isInCondition, true);
  std::vector<CToken> tokens;
  for (const PreprocessingToken &word : expand(rest))
    tokens.emplace_back(word.type, word.text, word.source);
  return directiveLog.back().conditionValue.emplace(isTrueCondition(tokens, where, diagnostics));
}

/// Consumes a macro's parameter list, such as `(a, b, ...)`, from the front of `words`.
bool CPreprocessor::readParameters(llvm::ArrayRef<PreprocessingToken> &words, Macro &macro) {
  auto skip = [&](llvm::StringRef text) {
    bool isThere = !words.empty() && words.front().text == text;
    words = words.drop_front(isThere);
    return isThere;
  };
  macro.hasParameters = !words.empty() && !words.front().hasLeadingSpace && skip("(");
  if (!macro.hasParameters || skip(")"))
    return true;
  do {
    llvm::StringRef name = !words.empty() && words.front().isName() ? words.front().text : "__VA_ARGS__";
    bool isNamed = skip(name);
    macro.isVariadic = skip("...");
    if ((!isNamed && !macro.isVariadic) || llvm::is_contained(macro.parameters, name))
      return false;
    macro.parameters.push_back(name);
  } while (!macro.isVariadic && skip(","));
  return skip(")");
}

void CPreprocessor::defineMacro(llvm::ArrayRef<PreprocessingToken> words) {
  const PreprocessingToken &name = words.front();
  words = words.drop_front();
  Macro macro;
  if (!readParameters(words, macro))
    return fail(name.source.range,
                "the parameters of `" + name.text + "` have to be different names, with commas between");
  if (!words.empty() && (words.front().text == "##" || words.back().text == "##"))
    return fail(name.source.range, "`##` needs something on both sides in `" + name.text + "`");
  macro.body = words;
  if (Macro &known = macros[name.text]; !known.isFromCommandLine)
    known = std::move(macro);
}

bool CPreprocessor::includeStandard(llvm::StringRef header) {
  const std::vector<std::string> *definitions = standardMacros(header);
  const ThreadHeader *more = findThreadHeader(header);
  if (!definitions && !more)
    return false;
  includedStandardHeaders.insert(header);
  if (!headersWithMacrosDefined.insert(header).second)
    return true;
  llvm::SmallVector<llvm::StringRef> texts, others;
  if (definitions)
    llvm::append_range(texts, *definitions);
  if (more) {
    llvm::SplitString(more->macros, texts, "\n");
    llvm::SplitString(more->includes, others);
  }
  for (llvm::StringRef other : others)
    includeStandard(other);
  for (llvm::StringRef text : texts)
    if (auto [entry, isNew] = macros.try_emplace(text.take_front(text.find_first_of(" ("))); isNew) {
      entry->second.unparsedDefinition = text;
      entry->second.isStandard = true;
    }
  return true;
}

void CPreprocessor::include(llvm::ArrayRef<PreprocessingToken> rest, llvm::SMRange where) {
  std::string spelled = !rest.empty() && rest.front().isName() ? spell(expand(rest)) : spell(rest);
  llvm::StringRef name = spelled;
  bool isOwn = name.consume_front("\"");
  size_t end = isOwn || name.consume_front("<") ? name.find(isOwn ? '"' : '>') : 0;
  if (end == 0 || end == llvm::StringRef::npos)
    return fail(where, "`#include` needs \"FILE\" or <FILE>");
  name = name.take_front(end);
  // A standard header in angle brackets is not looked for beside the file.
  bool isStandard = standardMacros(name) || findThreadHeader(name);
  HeaderSearch search = isOwn        ? HeaderSearch::BesideFirst
                        : isStandard ? HeaderSearch::OnlyFolders
                                     : HeaderSearch::FoldersFirst;
  std::optional<llvm::StringRef> text =
      surroundings.header ? surroundings.header(name, where.Start, search) : std::nullopt;
  if (!text)
    directiveLog.push_back({("include <" + name + ">").str()});
  if (!text && !includeStandard(name))
    diagnostics.error(where, "cannot read the header `" + name + "`")
        .note("it is none of the standard headers that are known; others are looked for beside this file and in the "
              "folders of -I");
  // An unknown system header fails preprocessing, which gives one error instead of one for each use.
  errorCount += !isOwn && !text && !includedStandardHeaders.contains(name);
  if (!text || pragmaOnceFiles.contains(text->data()) || !chargeExpansion(0, where))
    return;
  llvm::SaveAndRestore nested(nestingDepth, nestingDepth + 1);
  size_t first = output.size();
  bool wasBetween = isBetweenDeclarations();
  readFile(*text);
  // If the header is included within a declaration, locate its tokens at the `#include`, since no range may span two
  // files.
  if (!wasBetween || !isBetweenDeclarations())
    for (CToken &token : llvm::drop_begin(output, first))
      token.source = {where, {}, {}};
}

//===----------------------------------------------------------------------===//
// Macros
//===----------------------------------------------------------------------===//

std::string CPreprocessor::spell(llvm::ArrayRef<PreprocessingToken> words) {
  std::string text;
  for (const PreprocessingToken &word : words)
    text += (word.hasLeadingSpace && !text.empty() ? " " : "") + word.text.str();
  return text;
}

static std::string asStringLiteral(llvm::StringRef text) {
  std::string literal = "\"";
  for (char c : text)
    literal.append(c == '"' || c == '\\', '\\').push_back(c);
  return literal + '"';
}

/// Creates a token that a macro expansion builds, as with `#` or `##`.
CPreprocessor::PreprocessingToken CPreprocessor::synthesizeToken(const std::string &text,
                                                                 const PreprocessingToken &name) {
  isExpansionSynthesized = true;
  if (!chargeExpansion(text.size(), name.source.range))
    return name;
  TokenVector words = text == "/*" ? TokenVector() : lex(context.copy(llvm::StringRef(text)), true);
  if (words.size() == 1)
    return {words.front().type, words.front().text, {name.source.range, {}, {}}, name.hasLeadingSpace};
  fail(name.source.range, "`" + name.text + "` makes `" + text + "`, which is not one token");
  return name;
}

/// Records the expanded text of a macro use, so that a repair can replace the use with an edited copy of it.
void CPreprocessor::recordExpansionSpelling(TokenVector &words, llvm::SMRange use) {
  std::string text;
  std::vector<size_t> offsets;
  auto isSign = [](char c) { return llvm::StringRef("+-*/&|<>=").contains(c); };
  for (const PreprocessingToken &word : words) {
    if (!text.empty() && (word.hasLeadingSpace || (isSign(text.back()) && isSign(word.text.front()))))
      text += ' ';
    offsets.push_back(text.size());
    text += word.text;
  }
  llvm::StringRef kept = context.copy(llvm::StringRef(text));
  for (auto [word, offset] : llvm::zip(words, offsets)) {
    word.source.range = use;
    word.source.macro = SourceSpan::of(kept).range;
    word.source.spelling = SourceSpan::of(kept.substr(offset, word.text.size())).range;
  }
}

CPreprocessor::PreprocessingToken CPreprocessor::popToken(PendingTokens &pending) {
  pending.endFinishedExpansions();
  PreprocessingToken word = pending.reversedTokens.back();
  pending.reversedTokens.pop_back();
  if (auto found = macros.find(word.text); found != macros.end() && found->second.isBeingExpanded)
    word.isExpansionDisabled = true;
  return word;
}

CPreprocessor::TokenVector CPreprocessor::expand(llvm::ArrayRef<PreprocessingToken> words) {
  llvm::SaveAndRestore nested(nestingDepth, nestingDepth + 1);
  TokenVector result;
  for (PendingTokens pending{{words.rbegin(), words.rend()}, {}}; !pending.reversedTokens.empty();)
    expandNext(pending, result);
  return result;
}

/// Reads one token, or one macro use with its complete expansion.
void CPreprocessor::expandNext(PendingTokens &pending, TokenVector &result) {
  auto isNext = [&](llvm::StringRef text) {
    return !pending.reversedTokens.empty() && pending.reversedTokens.back().text == text;
  };
  do {
    PreprocessingToken word = popToken(pending);
    auto found = macros.find(word.text);
    Macro *macro = found == macros.end() || word.isExpansionDisabled ? nullptr : &found->second;
    if (macro && !macro->unparsedDefinition.empty()) {
      defineMacro(lex(macro->unparsedDefinition, true));
      macro->isStandard = true;
    }
    if (isInCondition && word.text != "defined")
      recordTestedName(word);
    if (isInCondition && word.text == "defined") {
      if (isNext("("))
        result.push_back(popToken(pending));
      if (!pending.reversedTokens.empty() && pending.reversedTokens.back().isName())
        result.push_back(synthesizeToken(isDefined(popToken(pending)) ? "1" : "0", word));
    } else if (!macro || (macro->hasParameters && !isNext("("))) {
      result.push_back(word);
    } else if (word.text == "__LINE__" || word.text == "__FILE__") {
      llvm::SMDiagnostic place =
          diagnostics.sourceManager().GetMessage(word.source.range.Start, llvm::SourceMgr::DK_Note, "");
      result.push_back(synthesizeToken(
          word.text == "__LINE__" ? std::to_string(place.getLineNo()) : asStringLiteral(place.getFilename()), word));
    } else if (std::optional<std::vector<TokenVector>> arguments = readArguments(pending, *macro, word)) {
      TokenVector body = substitute(*macro, *arguments, word);
      macro->isBeingExpanded = true;
      pending.activeExpansions.emplace_back(macro, pending.reversedTokens.size());
      pending.reversedTokens.insert(pending.reversedTokens.end(), body.rbegin(), body.rend());
    }
    pending.endFinishedExpansions();
  } while (!pending.activeExpansions.empty());
}

std::optional<std::vector<CPreprocessor::TokenVector>>
CPreprocessor::readArguments(PendingTokens &pending, const Macro &macro, const PreprocessingToken &name) {
  std::vector<TokenVector> arguments(1);
  if (!macro.hasParameters)
    return arguments;
  isExpansionSynthesized = true;
  size_t wanted = macro.parameters.size();
  popToken(pending);
  for (int open = 1; open > 0;) {
    if (pending.reversedTokens.empty()) {
      fail(name.source.range,
           "the arguments of `" + name.text + "` are not closed before the next directive or the end");
      return std::nullopt;
    }
    PreprocessingToken word = popToken(pending);
    open += (word.text == "(") - (word.text == ")");
    if (open == 1 && word.text == "," && !(macro.isVariadic && arguments.size() == wanted))
      arguments.emplace_back();
    else if (open > 0)
      arguments.back().push_back(word);
  }
  if (macro.isVariadic && arguments.size() + 1 == wanted)
    arguments.emplace_back();
  if (arguments.size() == wanted || (wanted == 0 && arguments.size() == 1 && arguments.front().empty()))
    return arguments;
  fail(name.source.range, "`" + name.text + "` takes " + llvm::Twine(wanted) +
                              (wanted == 1 ? " argument" : " arguments") + ", not " + llvm::Twine(arguments.size()));
  return std::nullopt;
}

CPreprocessor::TokenVector CPreprocessor::substitute(const Macro &macro, llvm::ArrayRef<TokenVector> arguments,
                                                     const PreprocessingToken &name) {
  const TokenVector &body = macro.body;
  auto argumentAt = [&](size_t i) -> const TokenVector * {
    auto found = llvm::find(macro.parameters, i < body.size() ? body[i].text : "");
    return found == macro.parameters.end() ? nullptr
                                           : &arguments[static_cast<size_t>(found - macro.parameters.begin())];
  };
  auto isPaste = [&](size_t i) { return i < body.size() && body[i].text == "##"; };
  TokenVector result;
  unsigned piece = ++macroPieceCount;
  // `left` is where the left operand of `##` begins in the result. That operand is empty after an empty argument.
  for (size_t i = 0, left = 0; i < body.size(); ++i) {
    bool isPasted = isPaste(i) && i + 1 < body.size();
    i += isPasted;
    left = isPasted ? left : result.size();
    const TokenVector *argument = argumentAt(i);
    if (!chargeExpansion(argument ? argument->size() : 0, name.source.range))
      return {};
    bool isSpaced = i == 0 ? name.hasLeadingSpace : body[i].hasLeadingSpace;
    TokenVector next{body[i]};
    if (const TokenVector *quoted = argumentAt(i + 1); quoted && body[i].text == "#") {
      next = {synthesizeToken(asStringLiteral(spell(*quoted)), name)};
      ++i;
    } else if (argument) {
      next = isPasted || isPaste(i + 1) ? *argument : expand(*argument);
      llvm::SmallDenseMap<unsigned, unsigned> copies;
      for (PreprocessingToken &word : next)
        word.source.piece = copies.try_emplace(word.source.piece, ++macroPieceCount).first->second;
    } else if (llvm::SMRange here = body[i].source.range; name.source.isInMacro()) {
      next[0].source = {name.source.range, body.size() == 1 ? name.source.spelling : llvm::SMRange(), name.source.macro,
                        here, piece};
    } else {
      next[0].source = {
          name.source.range, here, {body.front().source.range.Start, body.back().source.range.End}, here, piece};
    }
    isPasted &= left < result.size();
    if (isPasted && macro.isVariadic && argument == &arguments.back() && result.back().text == ",") {
      // In GCC and Clang, `, ## __VA_ARGS__` loses its comma where there are no arguments.
      result.resize(result.size() - next.empty());
    } else if (isPasted && !next.empty()) {
      next.front() = synthesizeToken((result.back().text + next.front().text).str(), name);
      isSpaced = result.back().hasLeadingSpace;
      result.pop_back();
    }
    if (!next.empty())
      next.front().hasLeadingSpace = isSpaced;
    llvm::append_range(result, next);
  }
  return result;
}

bool preprocess(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                DiagnosticEngine &diagnostics, std::deque<CToken> &tokens, llvm::StringSet<> &headers) {
  return CPreprocessor(surroundings, context, diagnostics, tokens, headers).run(text);
}

} // namespace tenon
