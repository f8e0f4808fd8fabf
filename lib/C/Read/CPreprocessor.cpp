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
      : surroundings(outside), context(astContext), diagnostics(engine), output(result), headers(included) {}

  bool run(llvm::StringRef text);

private:
  struct Word {
    size_t type = 0;
    llvm::StringRef text;
    SourceSpan source;
    bool isSpaced = false; ///< True if white space precedes the token.
    bool isFinal = false; ///< True if the token names a macro within that macro's own expansion, so it is never expanded.

    bool isName() const { return llvm::isAlpha(text.front()) || text.front() == '_'; }
  };
  using Words = std::vector<Word>;
  struct Macro {
    llvm::StringRef unread; ///< The unparsed definition of a standard macro, which is parsed on first use.
    Words body;
    std::vector<llvm::StringRef> parameters;
    bool hasParameters = false, isVariadic = false;
    bool isOpen = false;  ///< True while the macro is being expanded.
    bool isGiven = false; ///< True if the macro was defined outside the source files, as with `-D`.
    bool isStandard = false;
  };
  /// The tokens that remain to be read, in reverse order.
  struct Pending {
    Words words;
    /// The macros being expanded, each with the size to which `reversedTokens` has shrunk when its expansion ends.
    std::vector<std::pair<Macro *, size_t>> open;

    void closeMacros() {
      for (; !open.empty() && open.back().second >= words.size(); open.pop_back())
        open.back().first->isOpen = false;
    }
  };
  struct Conditional {
    bool isActive, isDone, hasElse;
    llvm::SMRange where;
  };

  Words lex(llvm::StringRef text, bool isInDirective);
  void readFile(llvm::StringRef text);
  void readText(llvm::ArrayRef<Word> words);
  void emit(const Word &word);
  void fail(llvm::SMRange where, const llvm::Twine &message);

  bool isSkipping() const { return !conditionals.empty() && !conditionals.back().isActive; }
  bool isBetweenDeclarations() const {
    return brackets == 0 && (output.empty() || output.back().text == ";" || output.back().text == "}");
  }
  void directive(const Word &line, llvm::StringRef file);
  void condition(llvm::StringRef name, llvm::ArrayRef<Word> rest, llvm::SMRange where);
  bool isTrue(llvm::StringRef name, llvm::ArrayRef<Word> rest, llvm::SMRange where);
  bool isDefined(const Word &name);
  void noteTest(const Word &name);
  void define(llvm::ArrayRef<Word> words);
  bool readParameters(llvm::ArrayRef<Word> &words, Macro &macro);
  bool includeStandard(llvm::StringRef header);
  void include(llvm::ArrayRef<Word> rest, llvm::SMRange where);

  Word take(Pending &pending);
  Words expand(llvm::ArrayRef<Word> words);
  void expandNext(Pending &pending, Words &result);
  std::optional<std::vector<Words>> readArguments(Pending &pending, const Macro &macro, const Word &name);
  Words substitute(const Macro &macro, llvm::ArrayRef<Words> arguments, const Word &name);
  Word made(const std::string &text, const Word &name);
  void respell(Words &words, llvm::SMRange use);
  static std::string spell(llvm::ArrayRef<Word> words);

  const CSurroundings &surroundings;
  ast::AstContext &context;
  DiagnosticEngine &diagnostics;
  std::deque<CToken> &output;
  llvm::StringSet<> &headers;
  llvm::StringMap<Macro> macros;
  std::vector<Conditional> conditionals; ///< The open conditionals of the current file.
  llvm::DenseSet<const char *> readOnce;
  /// The standard headers included so far. Including one again does not undo an `#undef`.
  llvm::StringSet<> standardOnce;
  FollowedDirectives followed;
  size_t work = 0;
  unsigned depth = 0, pieces = 0, failures = 0;
  int brackets = 0;
  bool isComposed = false; ///< True if the current macro use expands to text that appears nowhere in the source.
  bool isInCondition = false;

  /// The limit on the tokens and characters that all macros and headers may produce, since they can double the text with each line.
  static constexpr size_t MostWork = 1'000'000;
  bool mayGrow(size_t words, llvm::SMRange where) {
    if (work > MostWork)
      return false;
    work += 1 + (depth > MaxNesting ? MostWork : words);
    if (work > MostWork)
      fail(where, "macros or headers are nested too deeply here, or make too long a text");
    return work <= MostWork;
  }
};

} // namespace

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

CPreprocessor::Words CPreprocessor::lex(llvm::StringRef text, bool isInDirective) {
  std::string joined = withLinesJoined(text);
  std::string shown = maskInertDelimiters(joined, isInDirective);
  ByteStream bytes(shown);
  ByteLexer<grammar::TenonCLexer> lexer(&bytes);
  lexer.removeErrorListeners();
  Words result;
  for (size_t previous = 0; !lexer.hitEOF;) {
    lexer.nextToken();
    size_t begin = lexer.tokenStartCharIndex, end = bytes.tokenEnd();
    if (begin >= text.size() || lexer.type == SIZE_MAX || lexer.type == antlr4::Lexer::SKIP)
      break;
    llvm::StringRef seen = llvm::StringRef(joined).slice(begin, end);
    Word word{lexer.type, text.slice(begin, end), SourceSpan::of(text.slice(begin, end)),
              joined.find_first_not_of(ByteStream::Hidden, previous) < begin};
    size_t joint = seen.find(ByteStream::Hidden);
    if (joint != llvm::StringRef::npos && word.type != CTokenType::Directive) {
      std::string spelling = seen.str();
      llvm::erase(spelling, ByteStream::Hidden);
      word.text = context.copy(llvm::StringRef(spelling));
    }
    if (word.type == CTokenType::UnterminatedComment) {
      diagnostics.error(SourceSpan::of(text.substr(begin, 2)).range, "this comment is not closed");
    } else if (word.type == CTokenType::LineComment) {
      if (llvm::StringRef more = seen.substr(joint).ltrim(ByteStream::Hidden).ltrim();
          !more.empty() && !more.starts_with("//"))
        diagnostics.warning(Warning::RunawayComment, SourceSpan::of(text.substr(begin + joint, 1)).range,
                            "this `\\` makes the next line a part of the comment");
    } else if (word.type != CTokenType::BlockComment) {
      previous = end;
      if (word.text == "#" && !word.isSpaced && !result.empty() && result.back().text == "#")
        result.back().text = "##";
      else
        result.push_back(word);
    }
  }
  return result;
}

void CPreprocessor::fail(llvm::SMRange where, const llvm::Twine &message) {
  constexpr unsigned Most = 100;
  if (++failures <= Most)
    diagnostics.error(where, message);
}

void CPreprocessor::emit(const Word &word) {
  if (word.type == CTokenType::UnterminatedString)
    return fail(word.source.range, "this string is not closed on its line");
  if (word.type == CTokenType::UnterminatedCharacter)
    return fail(word.source.range, "this character is not closed");
  if (word.type == CTokenType::Unexpected && llvm::isPrint(word.text.front()))
    return fail(word.source.range, "unexpected character `" + word.text + "`");
  if (word.type == CTokenType::Unexpected)
    return fail(word.source.range, "unexpected byte: this does not look like C");
  brackets += (word.text == "{" || word.text == "(") - (word.text == "}" || word.text == ")");
  output.emplace_back(word.type, word.text, word.source);
}

/// Expands the text between two directives.
void CPreprocessor::readText(llvm::ArrayRef<Word> words) {
  Pending pending{{words.rbegin(), words.rend()}, {}};
  for (Words result; !pending.words.empty(); result.clear()) {
    llvm::SMLoc start = pending.words.back().source.range.Start;
    isComposed = false;
    expandNext(pending, result);
    if (isComposed)
      respell(result, {start, words.drop_back(pending.words.size()).back().source.range.End});
    for (const Word &word : result)
      emit(word);
  }
}

void CPreprocessor::readFile(llvm::StringRef text) {
  llvm::SaveAndRestore outer(conditionals, {});
  Words words = lex(text, false);
  if (depth > 0 && !words.empty() && !mayGrow(words.size(), words.front().source.range))
    return;
  for (llvm::ArrayRef rest(words); !rest.empty();) {
    auto plain = rest.take_until([](const Word &word) { return word.type == CTokenType::Directive; });
    if (plain.empty())
      directive(rest.front(), text);
    else if (!isSkipping())
      readText(plain);
    rest = rest.drop_front(std::max<size_t>(plain.size(), 1));
  }
  for (const Conditional &open : conditionals)
    diagnostics.error(open.where, "this `#if` has no `#endif`");
}

bool CPreprocessor::run(llvm::StringRef text) {
  for (const auto &[name, value] : surroundings.macros) {
    Words words = lex(context.copy(llvm::StringRef((llvm::Twine(name) + " " + value).str())), true);
    llvm::ArrayRef<Word> rest = llvm::ArrayRef(words).drop_front(!words.empty());
    Macro macro;
    if (words.empty() || !readParameters(rest, macro)) {
      fail({}, "`" + llvm::Twine(name) + "` is no name of a macro, with or without parameters");
      continue;
    }
    macro.body = rest;
    macro.isGiven = true;
    macros[words.front().text] = std::move(macro);
    followed.push_back({"define " + spell(words)});
  }
  includeStandard("");
  readFile(text);
  for (FollowedDirective &directive : followed)
    for (MacroName &tested : directive.names)
      tested.isDefinedAtEnd = macros.contains(tested.name);
  if (surroundings.followed)
    *surroundings.followed = std::move(followed);
  return failures == 0;
}

//===----------------------------------------------------------------------===//
// Directives
//===----------------------------------------------------------------------===//

void CPreprocessor::directive(const Word &line, llvm::StringRef file) {
  Words words = lex(line.text.substr(line.text.find_first_of("#:") + 1), true);
  if (words.empty())
    return;
  llvm::StringRef name = words.front().text;
  llvm::ArrayRef<Word> rest = llvm::ArrayRef(words).drop_front();
  llvm::SMRange where(line.source.range.Start, words.front().source.range.End);
  if (llvm::is_contained({"if", "ifdef", "ifndef", "else", "elif", "elifdef", "elifndef", "endif"}, name))
    return condition(name, rest, where);
  if (isSkipping() || name == "line" || words.front().type == CTokenType::Integer)
    return;
  llvm::StringRef first = rest.empty() ? "" : rest.front().text;
  if (name == "undef")
    followed.push_back({spell(words)});
  else if (auto known = macros.find(first);
           name == "define" && !rest.empty() && (known == macros.end() || !known->second.isGiven))
    followed.push_back({spell(words), {}, {{first.str(), rest.front().source.range, MacroName::Origin::Program}}});
  if ((name == "define" || name == "undef") && (rest.empty() || !rest.front().isName()))
    diagnostics.error(where, "`#" + name + "` needs a name");
  else if (name == "define")
    define(rest);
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
    readOnce.insert(file.data());
  else if (first == "pack" || first == "pop_macro")
    diagnostics.error(where, "`#pragma " + first + "` is outside the subset of C");
}

void CPreprocessor::condition(llvm::StringRef name, llvm::ArrayRef<Word> rest, llvm::SMRange where) {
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
  open.isActive = !open.isDone && (name == "else" || isTrue(name, rest, where));
  open.isDone |= open.isActive;
}

void CPreprocessor::noteTest(const Word &name) {
  using Origin = MacroName::Origin;
  std::vector<MacroName> &names = followed.back().names;
  if (!name.isName() || llvm::any_of(names, [&](const MacroName &known) { return known.name == name.text; }))
    return;
  auto found = macros.find(name.text);
  names.push_back({name.text.str(), name.source.range,
                   found == macros.end()      ? Origin::Missing
                   : found->second.isStandard ? Origin::Standard
                                              : Origin::Program});
}

bool CPreprocessor::isDefined(const Word &name) {
  noteTest(name);
  return macros.contains(name.text);
}

bool CPreprocessor::isTrue(llvm::StringRef name, llvm::ArrayRef<Word> rest, llvm::SMRange where) {
  followed.push_back({(name.substr(name.find("if")) + " " + spell(rest)).str()});
  if (name.ends_with("def") && !rest.empty())
    return followed.back().outcome.emplace(isDefined(rest.front()) != name.ends_with("ndef"));
  llvm::SaveAndRestore inside(isInCondition, true);
  std::vector<CToken> tokens;
  for (const Word &word : expand(rest))
    tokens.emplace_back(word.type, word.text, word.source);
  return followed.back().outcome.emplace(isTrueCondition(tokens, where, diagnostics));
}

/// Consumes a macro's parameter list, such as `(a, b, ...)`, from the front of `words`.
bool CPreprocessor::readParameters(llvm::ArrayRef<Word> &words, Macro &macro) {
  auto skip = [&](llvm::StringRef text) {
    bool isThere = !words.empty() && words.front().text == text;
    words = words.drop_front(isThere);
    return isThere;
  };
  macro.hasParameters = !words.empty() && !words.front().isSpaced && skip("(");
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

void CPreprocessor::define(llvm::ArrayRef<Word> words) {
  const Word &name = words.front();
  words = words.drop_front();
  Macro macro;
  if (!readParameters(words, macro))
    return fail(name.source.range,
                "the parameters of `" + name.text + "` have to be different names, with commas between");
  if (!words.empty() && (words.front().text == "##" || words.back().text == "##"))
    return fail(name.source.range, "`##` needs something on both sides in `" + name.text + "`");
  macro.body = words;
  if (Macro &known = macros[name.text]; !known.isGiven)
    known = std::move(macro);
}

bool CPreprocessor::includeStandard(llvm::StringRef header) {
  const std::vector<std::string> *definitions = standardMacros(header);
  const ThreadHeader *more = findThreadHeader(header);
  if (!definitions && !more)
    return false;
  headers.insert(header);
  if (!standardOnce.insert(header).second)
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
      entry->second.unread = text;
      entry->second.isStandard = true;
    }
  return true;
}

void CPreprocessor::include(llvm::ArrayRef<Word> rest, llvm::SMRange where) {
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
    followed.push_back({("include <" + name + ">").str()});
  if (!text && !includeStandard(name))
    diagnostics.error(where, "cannot read the header `" + name + "`")
        .note("it is none of the standard headers that are known; others are looked for beside this file and in the "
              "folders of -I");
  // An unknown system header fails preprocessing, which gives one error instead of one for each use.
  failures += !isOwn && !text && !headers.contains(name);
  if (!text || readOnce.contains(text->data()) || !mayGrow(0, where))
    return;
  llvm::SaveAndRestore nested(depth, depth + 1);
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

std::string CPreprocessor::spell(llvm::ArrayRef<Word> words) {
  std::string text;
  for (const Word &word : words)
    text += (word.isSpaced && !text.empty() ? " " : "") + word.text.str();
  return text;
}

static std::string asStringLiteral(llvm::StringRef text) {
  std::string literal = "\"";
  for (char c : text)
    literal.append(c == '"' || c == '\\', '\\').push_back(c);
  return literal + '"';
}

/// Creates a token that a macro expansion builds, as with `#` or `##`.
CPreprocessor::Word CPreprocessor::made(const std::string &text, const Word &name) {
  isComposed = true;
  if (!mayGrow(text.size(), name.source.range))
    return name;
  Words words = text == "/*" ? Words() : lex(context.copy(llvm::StringRef(text)), true);
  if (words.size() == 1)
    return {words.front().type, words.front().text, {name.source.range, {}, {}}, name.isSpaced};
  fail(name.source.range, "`" + name.text + "` makes `" + text + "`, which is not one token");
  return name;
}

/// Records the expanded text of a macro use, so that a repair can replace the use with an edited copy of it.
void CPreprocessor::respell(Words &words, llvm::SMRange use) {
  std::string text;
  std::vector<size_t> offsets;
  auto isSign = [](char c) { return llvm::StringRef("+-*/&|<>=").contains(c); };
  for (const Word &word : words) {
    if (!text.empty() && (word.isSpaced || (isSign(text.back()) && isSign(word.text.front()))))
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

CPreprocessor::Word CPreprocessor::take(Pending &pending) {
  pending.closeMacros();
  Word word = pending.words.back();
  pending.words.pop_back();
  if (auto found = macros.find(word.text); found != macros.end() && found->second.isOpen)
    word.isFinal = true;
  return word;
}

CPreprocessor::Words CPreprocessor::expand(llvm::ArrayRef<Word> words) {
  llvm::SaveAndRestore nested(depth, depth + 1);
  Words result;
  for (Pending pending{{words.rbegin(), words.rend()}, {}}; !pending.words.empty();)
    expandNext(pending, result);
  return result;
}

/// Reads one token, or one macro use with its complete expansion.
void CPreprocessor::expandNext(Pending &pending, Words &result) {
  auto isNext = [&](llvm::StringRef text) { return !pending.words.empty() && pending.words.back().text == text; };
  do {
    Word word = take(pending);
    auto found = macros.find(word.text);
    Macro *macro = found == macros.end() || word.isFinal ? nullptr : &found->second;
    if (macro && !macro->unread.empty()) {
      define(lex(macro->unread, true));
      macro->isStandard = true;
    }
    if (isInCondition && word.text != "defined")
      noteTest(word);
    if (isInCondition && word.text == "defined") {
      if (isNext("("))
        result.push_back(take(pending));
      if (!pending.words.empty() && pending.words.back().isName())
        result.push_back(made(isDefined(take(pending)) ? "1" : "0", word));
    } else if (!macro || (macro->hasParameters && !isNext("("))) {
      result.push_back(word);
    } else if (word.text == "__LINE__" || word.text == "__FILE__") {
      llvm::SMDiagnostic place =
          diagnostics.sourceManager().GetMessage(word.source.range.Start, llvm::SourceMgr::DK_Note, "");
      result.push_back(made(
          word.text == "__LINE__" ? std::to_string(place.getLineNo()) : asStringLiteral(place.getFilename()), word));
    } else if (std::optional<std::vector<Words>> arguments = readArguments(pending, *macro, word)) {
      Words body = substitute(*macro, *arguments, word);
      macro->isOpen = true;
      pending.open.emplace_back(macro, pending.words.size());
      pending.words.insert(pending.words.end(), body.rbegin(), body.rend());
    }
    pending.closeMacros();
  } while (!pending.open.empty());
}

std::optional<std::vector<CPreprocessor::Words>> CPreprocessor::readArguments(Pending &pending, const Macro &macro,
                                                                              const Word &name) {
  std::vector<Words> arguments(1);
  if (!macro.hasParameters)
    return arguments;
  isComposed = true;
  size_t wanted = macro.parameters.size();
  take(pending);
  for (int open = 1; open > 0;) {
    if (pending.words.empty()) {
      fail(name.source.range,
           "the arguments of `" + name.text + "` are not closed before the next directive or the end");
      return std::nullopt;
    }
    Word word = take(pending);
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

CPreprocessor::Words CPreprocessor::substitute(const Macro &macro, llvm::ArrayRef<Words> arguments, const Word &name) {
  const Words &body = macro.body;
  auto argumentAt = [&](size_t i) -> const Words * {
    auto found = llvm::find(macro.parameters, i < body.size() ? body[i].text : "");
    return found == macro.parameters.end() ? nullptr
                                           : &arguments[static_cast<size_t>(found - macro.parameters.begin())];
  };
  auto isPaste = [&](size_t i) { return i < body.size() && body[i].text == "##"; };
  Words result;
  unsigned piece = ++pieces;
  // `left` is where the left operand of `##` begins in the result. That operand is empty after an empty argument.
  for (size_t i = 0, left = 0; i < body.size(); ++i) {
    bool isPasted = isPaste(i) && i + 1 < body.size();
    i += isPasted;
    left = isPasted ? left : result.size();
    const Words *argument = argumentAt(i);
    if (!mayGrow(argument ? argument->size() : 0, name.source.range))
      return {};
    bool isSpaced = i == 0 ? name.isSpaced : body[i].isSpaced;
    Words next{body[i]};
    if (const Words *quoted = argumentAt(i + 1); quoted && body[i].text == "#") {
      next = {made(asStringLiteral(spell(*quoted)), name)};
      ++i;
    } else if (argument) {
      next = isPasted || isPaste(i + 1) ? *argument : expand(*argument);
      llvm::SmallDenseMap<unsigned, unsigned> copies;
      for (Word &word : next)
        word.source.piece = copies.try_emplace(word.source.piece, ++pieces).first->second;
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
      next.front() = made((result.back().text + next.front().text).str(), name);
      isSpaced = result.back().isSpaced;
      result.pop_back();
    }
    if (!next.empty())
      next.front().isSpaced = isSpaced;
    llvm::append_range(result, next);
  }
  return result;
}

bool preprocess(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                DiagnosticEngine &diagnostics, std::deque<CToken> &tokens, llvm::StringSet<> &headers) {
  return CPreprocessor(surroundings, context, diagnostics, tokens, headers).run(text);
}

} // namespace tenon
