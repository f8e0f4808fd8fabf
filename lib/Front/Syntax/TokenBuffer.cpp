//===- TokenBuffer.cpp - The tokens of a file, as ANTLR's stream ----------===//

#include "TokenBuffer.h"

#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Support/Characters.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/ConvertUTF.h"

#include <algorithm>

namespace tenon {

TokenBuffer::TokenBuffer(llvm::StringRef source, std::vector<ast::Comment> &comments, ast::AstContext &context,
                         DiagnosticEngine &diagnostics)
    : text(source) {
  read(comments, diagnostics);
  for (SourceToken &token : storage)
    if (token.type != TokenType::String && !llvm::isASCII(spelling(token)))
      token.canonical = context.copy(llvm::StringRef(canonicalName(spelling(token))));
}

/// The text as it looks, with every byte in its place: blanks are spaces, and invisible characters are hidden.
static std::string appearanceOf(llvm::StringRef text) {
  std::string seen = text.str();
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] == ByteStream::NonAsciiByte)
      seen[i] = '\1'; // The control character of that number must not pass for a letter.
    if (llvm::isASCII(text[i]))
      continue;
    auto [kind, bytes] = firstCharacter(text.drop_front(i));
    if (kind != TextCharacter::Other)
      std::fill_n(&seen[i], bytes.size(), kind == TextCharacter::Blank ? ' ' : ByteStream::HiddenByte);
    i += bytes.size() - 1;
  }
  return seen;
}

static std::string unexpectedSign(llvm::StringRef sign) {
  return "unexpected character `" + sign.str() + "`; write `" + asciiSpelling(sign) + "`";
}

void TokenBuffer::read(std::vector<ast::Comment> &comments, DiagnosticEngine &diagnostics) {
  std::string seen = appearanceOf(text);
  ByteStream bytes(seen);
  ByteLexer<grammar::TenonLexer> lexer(&bytes);
  lexer.removeErrorListeners();

  unsigned errors = 0;
  size_t unexpectedBegin = 0, unexpectedEnd = 0;
  auto flushUnexpected = [&] {
    if (unexpectedEnd == unexpectedBegin)
      return;
    reportUnexpected(unexpectedBegin, unexpectedEnd, diagnostics);
    unexpectedBegin = unexpectedEnd = 0;
    tooManyErrors = ++errors >= MaxSyntaxErrors;
  };
  while (!lexer.hitEOF && !tooManyErrors) {
    lexer.nextToken();
    // What is skipped up to the end of the file comes out as EOF.
    size_t type = lexer.type, begin = lexer.tokenStartCharIndex, end = bytes.tokenEnd();
    if (begin >= text.size() || type == SIZE_MAX || type == antlr4::Lexer::SKIP)
      break;
    if (type == TokenType::Unexpected && unexpectedEnd == begin && unexpectedEnd) {
      unexpectedEnd = end;
      continue;
    }
    flushUnexpected();
    switch (type) {
    case TokenType::Unexpected:
      unexpectedBegin = begin;
      unexpectedEnd = end;
      break;
    case TokenType::UnterminatedString:
      diagnostics.error(range(begin, end), "this string is not closed on its line")
          .note("a file name stands between two `\"`");
      badOffsets.push_back(begin);
      tooManyErrors = ++errors >= MaxSyntaxErrors;
      break;
    case TokenType::UnterminatedComment:
      diagnostics
          .warning(Warning::RunawayComment, range(begin, begin + 2),
                   "this comment is not closed; the rest of the file belongs to it")
          .note("close it with `*/`; within it, no other comment counts, not even one that allows this");
      [[fallthrough]];
    case TokenType::BlockComment:
    case TokenType::LineComment:
      comments.push_back({range(begin, bytes.index()), type != TokenType::LineComment});
      break;
    case TokenType::Upper:
    case TokenType::Lower:
      if (reportWrongBytes(begin, end, diagnostics))
        tooManyErrors = ++errors >= MaxSyntaxErrors;
      findSigns(begin, end);
      [[fallthrough]];
    default:
      tokens.push_back(&storage.emplace_back(type, begin, end));
    }
  }
  flushUnexpected();
  tokens.push_back(&storage.emplace_back(antlr4::Token::EOF, text.size(), text.size()));
}

void TokenBuffer::reportUnexpected(size_t begin, size_t end, DiagnosticEngine &diagnostics) {
  badOffsets.push_back(begin);
  llvm::StringRef bytes = text.slice(begin, end);
  auto isPlain = [](char c) { return llvm::isPrint(c); };
  llvm::SMRange where = range(begin, end);
  const auto *utf8 = reinterpret_cast<const llvm::UTF8 *>(bytes.data());
  bool readable = llvm::all_of(bytes, isPlain) || llvm::isLegalUTF8String(&utf8, utf8 + bytes.size());
  if (!readable || bytes.size() > 32)
    diagnostics.error(where, "unexpected bytes: this does not look like text");
  else if (llvm::StringRef sign = firstCharacter(bytes).bytes; !asciiSpelling(sign).empty())
    diagnostics.error(range(begin, begin + sign.size()), unexpectedSign(sign));
  else if (bytes.size() == 1)
    diagnostics.error(where, "unexpected character `" + bytes + "`");
  else if (static_cast<unsigned char>(bytes[0]) >= 0x80)
    diagnostics.error(where, "unexpected character `" + bytes + "`")
        .note("names begin with a letter from A to Z or a to z, or with `_`");
  else
    diagnostics.error(where, "unexpected characters `" + bytes + "`");
}

bool TokenBuffer::reportWrongBytes(size_t begin, size_t end, DiagnosticEngine &diagnostics) {
  const auto *first = reinterpret_cast<const llvm::UTF8 *>(text.data());
  const llvm::UTF8 *wrong = first + begin;
  if (llvm::isLegalUTF8String(&wrong, first + end))
    return false;
  auto place = static_cast<size_t>(wrong - first);
  badOffsets.push_back(begin);
  diagnostics.error(range(place, place + 1), "unexpected byte in a name: this is not UTF-8")
      .note("save the file in UTF-8, or choose another name");
  return true;
}

void TokenBuffer::findSigns(size_t begin, size_t end) {
  for (size_t i = begin; i < end; ++i) {
    if (llvm::isASCII(text[i]))
      continue;
    llvm::StringRef character = firstCharacter(text.slice(i, end)).bytes;
    if (llvm::any_of(asciiSpelling(character), [](char c) { return !llvm::isAlnum(c); })) {
      signs.push_back(character);
      badOffsets.push_back(i);
    }
    i += character.size() - 1;
  }
}

void TokenBuffer::reportSigns(size_t end, bool asErrors, DiagnosticEngine &diagnostics) {
  for (; !signs.empty() && signs.front().data() < text.data() + end; signs.pop_front()) {
    llvm::StringRef sign = signs.front();
    llvm::SMRange where(llvm::SMLoc::getFromPointer(sign.begin()), llvm::SMLoc::getFromPointer(sign.end()));
    if (asErrors)
      diagnostics.error(where, unexpectedSign(sign));
    else if (warnedSigns.insert(sign).second)
      diagnostics.warning(Warning::SuspectSign, where,
                          "`" + sign + "` is read as a part of the name; write `" + asciiSpelling(sign) +
                              "` if that is meant");
  }
}

bool TokenBuffer::hasLexicalError(size_t first, size_t last) const {
  size_t begin = first ? at(first - 1).end : 0;
  auto bad = llvm::lower_bound(badOffsets, begin);
  return bad != badOffsets.end() && *bad < at(last).end;
}

size_t TokenBuffer::behindTarget(size_t i) const {
  for (int depth = 0; i < eofIndex() && at(i).type != TokenType::Semicolon;) {
    size_t type = at(i++).type;
    depth += (type == TokenType::LeftBracket || type == TokenType::LeftBrace) -
             (type == TokenType::RightBracket || type == TokenType::RightBrace);
    if (depth <= 0 && type != TokenType::Dot && at(i).type != TokenType::Dot && at(i).type != TokenType::LeftBracket)
      break;
  }
  return i;
}

size_t TokenBuffer::behindParentheses(size_t i) const {
  for (int depth = 0; i < eofIndex() && at(i).type != TokenType::Semicolon; ++i) {
    if (depth == 0 && at(i).type != TokenType::LeftParen)
      break;
    depth += (at(i).type == TokenType::LeftParen) - (at(i).type == TokenType::RightParen);
  }
  return i;
}

void TokenBuffer::markGoalWords() {
  for (size_t i = position; i < tokens.size(); ++i) {
    if (tokens[position]->type == TokenType::Contract)
      i = behindParentheses(i);
    if ((i > position && tokens[i - 1]->type == TokenType::Reaches) ||
        (tokens[position]->type == TokenType::Contract && tokens[i]->type == TokenType::LeftBracket))
      i = behindTarget(i);
    for (int depth = 0; i > position && i < eofIndex() && (depth > 0 || tokens[i - 1]->type == TokenType::With); ++i)
      depth += (tokens[i]->type == TokenType::LeftBrace) - (tokens[i]->type == TokenType::RightBrace);
    size_t type = tokens[i]->type, before = i > position ? tokens[i - 1]->type : 0;
    bool followsSize = i > position + 1 && tokens[i - 2]->type == TokenType::Every;
    if (type == TokenType::Semicolon || (type == TokenType::Equal && !followsSize) || type == TokenType::Dot)
      return;
    // The names of a method and of a constant are no keywords.
    if (type != TokenType::Lower || before == TokenType::Using || before == TokenType::Minus ||
        before == TokenType::Every)
      continue;
    tokens[i]->type = llvm::StringSwitch<size_t>(spelling(*tokens[i]))
                          .Case("check", TokenType::Check)
                          .Case("deadlockfree", TokenType::DeadlockFree)
                          .Case("errorfree", TokenType::ErrorFree)
                          .Case("stuckfree", TokenType::StuckFree)
                          .Case("racefree", TokenType::RaceFree)
                          .Case("reaches", TokenType::Reaches)
                          .Case("fair", TokenType::Fair)
                          .Case("satisfies", TokenType::Satisfies)
                          .Case("refines", TokenType::Refines)
                          .Case("simulates", TokenType::Simulates)
                          .Case("interface", TokenType::Interface)
                          .Case("contract", TokenType::Contract)
                          .Case("assumes", TokenType::Assumes)
                          .Case("guarantees", TokenType::Guarantees)
                          .Case("follows", TokenType::Follows)
                          .Case("for", TokenType::For)
                          .Case("repair", TokenType::Repair)
                          .Case("in", TokenType::In)
                          .Case("using", TokenType::Using)
                          .Case("every", TokenType::Every)
                          .Case("expect", TokenType::Expect)
                          .Case("holds", TokenType::Holds)
                          .Case("violated", TokenType::Violated)
                          .Case("vacuous", TokenType::Vacuous)
                          .Default(TokenType::Lower);
  }
}

void TokenBuffer::insert(size_t i, size_t type) {
  size_t where = i ? at(i - 1).end : at(i).begin;
  tokens.insert(tokens.begin() + static_cast<ptrdiff_t>(i), &storage.emplace_back(type, where, where));
}

void TokenBuffer::insertMark(size_t i, size_t type) {
  tokens.insert(tokens.begin() + static_cast<ptrdiff_t>(i), &storage.emplace_back(type, at(i).begin, at(i).end));
}

void TokenBuffer::split(size_t i, size_t type) {
  size_t begin = at(i).begin, end = at(i).end;
  tokens[i] = &storage.emplace_back(type, begin + 1, end);
  tokens.insert(tokens.begin() + static_cast<ptrdiff_t>(i), &storage.emplace_back(type, begin, begin + 1));
}

void TokenBuffer::erase(size_t i, size_t count) {
  auto begin = tokens.begin() + static_cast<ptrdiff_t>(i);
  tokens.erase(begin, begin + static_cast<ptrdiff_t>(std::min(count, eofIndex() - std::min(i, eofIndex()))));
}

} // namespace tenon
