//===- CTokenBuffer.h - The tokens of a C file, without macros ------------===//

#ifndef TENON_LIB_CPROGRAM_READ_CTOKENBUFFER_H
#define TENON_LIB_CPROGRAM_READ_CTOKENBUFFER_H

#include "TenonCLexer.h"
#include "antlr4-runtime.h"

#include "tenon/CProgram/AstC.h"
#include "tenon/CProgram/SourceSpan.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringMap.h"

#include <deque>
#include <vector>

namespace tenon {

using CTokenType = grammar::TenonCLexer;

class CToken final : public antlr4::Token {
public:
  CToken(size_t type, llvm::StringRef text, const SourceSpan &source) : type(type), text(text), source(source) {}

  size_t type;
  llvm::StringRef text;
  SourceSpan source;
  size_t index = 0;

  std::string getText() const override { return text.str(); }
  size_t getType() const override { return type; }
  size_t getLine() const override { return 0; }
  size_t getCharPositionInLine() const override { return 0; }
  size_t getChannel() const override { return DEFAULT_CHANNEL; }
  size_t getTokenIndex() const override { return index; }
  size_t getStartIndex() const override { return index; }
  size_t getStopIndex() const override { return index; }
  antlr4::TokenSource *getTokenSource() const override { return nullptr; }
  antlr4::CharStream *getInputStream() const override { return nullptr; }
  std::string toString() const override { return text.str(); }
};

class CTokenBuffer final : public antlr4::TokenStream {
public:
  /// `context` keeps the texts that stand in no file, such as words that go over the end of a line.
  CTokenBuffer(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
               DiagnosticEngine &diagnostics);

  const CToken &at(size_t i) const { return *tokens[std::min(i, tokens.size() - 1)]; }
  size_t last() const { return tokens.size() - 1; } ///< The index of the token EOF.
  bool hasErrors() const { return isIncomplete; }   ///< Tokens were left out.

  // antlr4::TokenStream
  antlr4::Token *LT(ssize_t k) override;
  antlr4::Token *get(size_t i) const override { return tokens[i]; }
  antlr4::TokenSource *getTokenSource() const override { return nullptr; }
  std::string getText(const antlr4::misc::Interval &) override { return {}; }
  std::string getText() override { return {}; }
  std::string getText(antlr4::RuleContext *) override { return {}; }
  std::string getText(antlr4::Token *, antlr4::Token *) override { return {}; }
  void consume() override {
    if (position + 1 < tokens.size())
      ++position;
  }
  size_t LA(ssize_t k) override;
  ssize_t mark() override { return 0; }
  void release(ssize_t) override {}
  size_t index() override { return position; }
  void seek(size_t to) override { position = std::min(to, tokens.size() - 1); }
  size_t size() override { return tokens.size(); }
  std::string getSourceName() const override { return {}; }

private:
  std::deque<CToken> storage;
  std::vector<CToken *> tokens; ///< Ends with one of type EOF.
  size_t position = 0;
  bool isIncomplete = false;
};

} // namespace tenon

#endif // TENON_LIB_CPROGRAM_READ_CTOKENBUFFER_H
