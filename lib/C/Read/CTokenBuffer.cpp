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

} // namespace tenon
