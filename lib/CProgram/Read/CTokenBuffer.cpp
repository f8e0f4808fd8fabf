//===- CTokenBuffer.cpp - The tokens of a C file, without macros ----------===//

#include "CTokenBuffer.h"

#include "CForeignWords.h"
#include "CPreprocessor.h"
#include "CTypeNames.h"

namespace tenon {

CTokenBuffer::CTokenBuffer(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                           DiagnosticEngine &diagnostics) {
  isIncomplete = !preprocess(text, surroundings, context, diagnostics, storage);
  for (CToken &token : storage)
    tokens.push_back(&token);
  llvm::StringRef end = text.substr(text.size());
  tokens.push_back(&storage.emplace_back(antlr4::Token::EOF, end, SourceSpan::of(end)));
  tokens = withoutForeignWords(tokens, diagnostics);
  markTypeNames(tokens);
  for (size_t i = 0; i < tokens.size(); ++i)
    tokens[i]->index = i;
}

antlr4::Token *CTokenBuffer::LT(ssize_t k) {
  if (k < 0)
    return position < static_cast<size_t>(-k) ? nullptr : tokens[position - static_cast<size_t>(-k)];
  return tokens[std::min(position + static_cast<size_t>(k) - 1, last())];
}

size_t CTokenBuffer::LA(ssize_t k) {
  antlr4::Token *token = LT(k);
  return token ? token->getType() : antlr4::Token::INVALID_TYPE;
}

} // namespace tenon
