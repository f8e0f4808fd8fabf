//===- Parser.cpp - Source text to AST ------------------------------------===//

#include "tenon/Front/Syntax/Parser.h"

#include "AstBuilder.h"
#include "ContextualWords.h"
#include "SyntaxErrors.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon {

using namespace ast;

namespace {

class SourceParser {
public:
  SourceParser(TokenBuffer &buffer, AstContext &context, DiagnosticEngine &engine, SourceFile &result)
      : tokens(buffer), diagnostics(engine), file(result), parser(&buffer), builder(buffer, context, engine),
        corrections(buffer, engine), reporter(buffer, engine, corrections) {
    parser.removeErrorListeners();
    parser.setBuildParseTree(false);
    parser.setErrorHandler(std::make_shared<StopAtError>());
  }

  void run() {
    size_t previous = 0;
    bool hasFailed = false;
    markGoals();
    while (tokens.current().type != antlr4::Token::EOF && errors < MaxSyntaxErrors) {
      size_t begin = tokens.index();
      if (isGoalStart(tokens, begin))
        tokens.markGoalWords();
      if (tryDefinition(begin, antlr4::atn::PredictionMode::SLL) ||
          tryDefinition(begin, antlr4::atn::PredictionMode::LL) || trySemicolonAsStop(begin)) {
        tokens.reportSigns(tokens.current().begin, /*asErrors=*/false, diagnostics);
      } else if (!std::exchange(hasFailed, true) && reporter.dropUnknownConstructs(begin)) {
        tokens.seek(begin);
        continue;
      } else {
        size_t wrongEnd = tokens.at(error.tokenIndex).end;
        recover(begin, previous);
        corrections.discardPendingFrom();
        tokens.reportSigns(std::max(wrongEnd, tokens.current().begin), /*asErrors=*/true, diagnostics);
      }
      previous = tokens.at(begin).type;
    }
    if (errors >= MaxSyntaxErrors)
      diagnostics.error(tokens.range(tokens.current()), "too many syntax errors; the rest of the file is not read");
  }

private:
  /// Before anything is parsed: a definition that ends in a name and `.` would take the goal behind it for more of a
  /// label. Only what is a goal up to its semicolon counts here, since `check` may be an action.
  void markGoals() {
    for (size_t i = 0; i < tokens.eofIndex(); ++i) {
      if (!isGoalStart(tokens, i))
        continue;
      size_t end = i + 1;
      while (isWord(tokens.at(end).type))
        ++end;
      if (tokens.at(end).type != grammar::TenonParser::Semicolon && tokens.at(end).type != grammar::TenonParser::With &&
          tokens.spelling(tokens.at(i + 2)) != "reaches" && tokens.spelling(tokens.at(i)) != "contract" &&
          (end < i + 2 || tokens.spelling(tokens.at(end - 2)) != "every"))
        continue;
      tokens.seek(i);
      tokens.markGoalWords();
    }
    tokens.seek(0);
  }
  static bool isWord(size_t type) {
    using P = grammar::TenonParser;
    return type == P::Lower || type == P::Minus || type == P::Upper || type == P::Next || type == P::Until ||
           type == P::WeakUntil;
  }

  /// Reports the errors of the definition at token `begin`, mending it and reading it again as long as that helps,
  /// and goes to the next. `begin` follows if the next definition turns out to begin within this one.
  void recover(size_t &begin, size_t previous) {
    size_t reportedAt = 0; // the byte of the last error, from which the next must keep a distance
    size_t reread = 0;     // tokens
    for (unsigned repairs = 0; repairs < tuning::MaxSyntaxRecoveryAttempts && reread < tuning::MaxSyntaxRecoveryTokens;
         ++repairs) {
      reread += error.tokenIndex - begin;
      size_t offset = tokens.at(error.tokenIndex).begin;
      // What does not fit may itself be a token that was put in: the error before has said what is wrong there.
      const SourceToken &wrong = tokens.at(error.tokenIndex);
      bool follows = wrong.begin == wrong.end && wrong.type != antlr4::Token::EOF;
      follows |= repairs > 0 && error.tokenIndex > 0 && offset >= reportedAt &&
                 tokens.at(error.tokenIndex - 1).begin <= reportedAt;
      if (follows || tokens.hasLexicalError(begin, error.tokenIndex))
        break;
      ++errors;
      reportedAt = offset;
      if (!reporter.report(begin, error, previous))
        break;
      if (reporter.start() != begin) {
        begin = reporter.start();
        reportedAt = 0;
      }
      if (tokens.at(begin).type == antlr4::Token::EOF) {
        tokens.seek(begin);
        return;
      }
      if (tryDefinition(begin, antlr4::atn::PredictionMode::LL) || trySemicolonAsStop(begin))
        return corrections.confirmPending();
      if (!corrections.handleNextError(error.tokenIndex, hasStatements(tokens.at(begin).type)))
        break;
    }
    tokens.seek(reporter.resynchronize(begin, error.tokenIndex));
  }

  static bool isInCode(const SyntaxErrorFound &found) {
    return llvm::is_contained(found.ruleStack, size_t{grammar::TenonParser::RuleStatement});
  }

  /// A `;` may end any definition, and so take the place of a full stop. The grammar does not say so, because within a
  /// process that sign makes a sequence.
  bool trySemicolonAsStop(size_t begin) {
    SyntaxErrorFound first = error;
    size_t at = first.tokenIndex;
    while (at > begin && tokens.at(at).type != TokenType::Semicolon)
      --at;
    // No sequence goes on with a word in lower case and more, so that is a definition with a slip of its own.
    bool beforeSlip = tokens.at(at + 1).type == TokenType::Lower &&
                      (isWord(tokens.at(at + 2).type) || tokens.at(at + 2).type == TokenType::Equal);
    if (at == begin ||
        (at + 1 < tokens.eofIndex() && !isDefinitionStart(tokens, at + 1) && !(beforeSlip && !isInCode(first))))
      return false;
    tokens.retype(at, TokenType::Dot);
    if (tryDefinition(begin, antlr4::atn::PredictionMode::LL))
      return true;
    tokens.retype(at, TokenType::Semicolon);
    error = first;
    return false;
  }

  bool tryDefinition(size_t begin, antlr4::atn::PredictionMode mode) {
    parser.reset();
    tokens.seek(begin);
    parser.getInterpreter<antlr4::atn::ParserATNSimulator>()->setPredictionMode(mode);
    try {
      llvm::append_range(file.definitions, builder.definitions(parser.definition()));
      return true;
    } catch (const SyntaxErrorFound &found) {
      error = found;
      return false;
    }
  }

  TokenBuffer &tokens;
  DiagnosticEngine &diagnostics;
  SourceFile &file;
  grammar::TenonParser parser;
  AstBuilder builder;
  Corrections corrections;
  SyntaxErrorReporter reporter;
  SyntaxErrorFound error{0, {}, {}};
  unsigned errors = 0;
};

} // namespace

/// Reports each `??`, and makes a name of it. So the rest of the text is read as usual, and a repair finds the hole in
/// the tree. Signs that touch a name, as in `c??x`, are no hole, since no text could take their place.
static void markHoles(TokenBuffer &tokens, DiagnosticEngine &diagnostics) {
  llvm::StringRef text = tokens.source();
  auto isInWord = [&](size_t at) {
    return at < text.size() && (llvm::isAlnum(text[at]) || text[at] == '_' || text[at] == '?');
  };
  for (size_t i = 0, holes = 0; i + 1 < tokens.eofIndex() && holes < MaxSyntaxErrors; ++i) {
    size_t begin = tokens.at(i).begin, end = tokens.at(i + 1).end;
    if (tokens.at(i).type != TokenType::Question || text.slice(begin, end) != "??" ||
        (begin > 0 && isInWord(begin - 1)) || isInWord(end))
      continue;
    ++holes;
    tokens.replace(i, {TokenType::Lower, begin, end});
    tokens.erase(i + 1, 1);
    diagnostics.error(tokens.range(begin, end), "this hole is not filled yet; 'tenon repair' fills it");
  }
}

SourceFile parseSource(const llvm::SourceMgr &sources, unsigned bufferId, AstContext &context,
                       DiagnosticEngine &diagnostics) {
  SourceFile file;
  file.bufferId = bufferId;
  llvm::StringRef text = sources.getMemoryBuffer(bufferId)->getBuffer();
  if (size_t zero = text.find('\0'); zero != llvm::StringRef::npos) {
    diagnostics.error(llvm::SMLoc::getFromPointer(text.data() + zero),
                      "this is not a text file: it has a zero byte here");
    return file;
  }
  TokenBuffer tokens(text, file.comments, context, diagnostics);
  markHoles(tokens, diagnostics);
  markComponentWords(tokens);
  if (!tokens.gaveUp() && !nestsTooDeep(tokens, diagnostics))
    SourceParser(tokens, context, diagnostics, file).run();
  return file;
}

/// Makes one name of each word outside of square brackets, and one decimal number of the digits inside.
static void markLabelWords(TokenBuffer &tokens, llvm::function_ref<bool(llvm::StringRef)> isSet) {
  int depth = 0;
  for (size_t i = 0; i < tokens.eofIndex(); ++i) {
    const SourceToken &token = tokens.at(i);
    depth += (token.type == TokenType::LeftBracket) - (token.type == TokenType::RightBracket);
    auto belongs = [&](const SourceToken &part) {
      return part.type == TokenType::Decimal ? depth == 0 : llvm::all_of(tokens.spelling(part), [&](char c) {
        return llvm::isDigit(c) || (depth == 0 && (llvm::isAlpha(c) || c == '_'));
      });
    };
    if (!belongs(token) || isSet(tokens.spelling(token)))
      continue;
    size_t begin = token.begin, end = token.end;
    for (; i + 1 < tokens.eofIndex() && tokens.at(i + 1).begin == end && belongs(tokens.at(i + 1));
         tokens.erase(i + 1, 1))
      end = tokens.at(i + 1).end;
    while (depth != 0 && begin + 1 < end && tokens.source()[begin] == '0')
      ++begin;
    tokens.replace(i, {depth == 0 ? TokenType::Lower : TokenType::Integer, begin, end});
  }
}

const LabelSet *parseLabels(const llvm::SourceMgr &sources, unsigned bufferId,
                            llvm::function_ref<bool(llvm::StringRef)> isSet, AstContext &context,
                            DiagnosticEngine &diagnostics) {
  unsigned errors = diagnostics.errorCount();
  std::vector<Comment> comments;
  TokenBuffer tokens(sources.getMemoryBuffer(bufferId)->getBuffer(), comments, context, diagnostics);
  if (diagnostics.errorCount() != errors || nestsTooDeep(tokens, diagnostics))
    return nullptr;
  markLabelWords(tokens, isSet);
  tokens.insert(0, TokenType::LeftBrace);
  tokens.insert(tokens.eofIndex(), TokenType::RightBrace);
  grammar::TenonParser parser(&tokens);
  parser.removeErrorListeners();
  parser.setBuildParseTree(false);
  parser.setErrorHandler(std::make_shared<StopAtError>());
  size_t wrong = 0;
  try {
    const LabelSet *set = AstBuilder(tokens, context, diagnostics).bracedLabelSet(parser.braces());
    if (tokens.index() == tokens.eofIndex())
      return diagnostics.errorCount() == errors ? set : nullptr;
    wrong = tokens.index() - 1;
  } catch (const SyntaxErrorFound &found) {
    wrong = found.tokenIndex;
  }
  llvm::StringRef text = tokens.spelling(tokens.at(wrong));
  diagnostics
      .error(tokens.range(tokens.at(wrong)),
             text.empty() ? "this list of labels is unfinished" : "unexpected `" + text.str() + "` in a list of labels")
      .note("labels are written as in a set of the model: `a, b[0..N].{x, y}`");
  return nullptr;
}

} // namespace tenon
