//===- CTokenBuffer.h - The tokens of a C file, without macros ------------===//

#ifndef TENON_LIB_C_READ_CTOKENBUFFER_H
#define TENON_LIB_C_READ_CTOKENBUFFER_H

#include "TenonCLexer.h"

#include "tenon/C/Read/AstC.h"
#include "tenon/C/Read/SourceSpan.h"
#include "tenon/Front/Syntax/ByteStream.h"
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

class CTokenBuffer final : public TokenList<CToken> {
public:
  /// `context` owns the token texts that appear in no file, such as words that span a line continuation.
  CTokenBuffer(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
               DiagnosticEngine &diagnostics);

  bool hasErrors() const { return isIncomplete; } ///< True if an error in preprocessing has left tokens out.

  bool hasThreads() const { return usesThreads; }
  const llvm::StringSet<> &standardHeaders() const { return headers; }
  bool startsThreads() const;

private:
  bool isIncomplete = false, usesThreads = false;
  llvm::StringSet<> headers;
};

} // namespace tenon

#endif // TENON_LIB_C_READ_CTOKENBUFFER_H
