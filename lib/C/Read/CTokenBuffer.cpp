//===- CTokenBuffer.cpp - The tokens of a C file, without macros ----------===//

#include "CTokenBuffer.h"

#include "CForeignWords.h"
#include "CPreprocessor.h"
#include "CThreadHeaders.h"
#include "CTypeNames.h"

namespace tenon {

CTokenBuffer::CTokenBuffer(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                           DiagnosticEngine &diagnostics) {
  isIncomplete = !preprocess(text, surroundings, context, diagnostics, storage, headers);
  for (CToken &token : storage)
    tokens.push_back(&token);
  usesThreads = mentionsThreads(headers, tokens);
  if (usesThreads) {
    dropExpandedHeaders(tokens, headers);
    headers.insert("stdint.h");
  }
  if (std::string declared = headerDeclarations(headers); !declared.empty()) {
    size_t own = storage.size();
    preprocess(context.copy(llvm::StringRef(declared)), {}, context, diagnostics, storage, headers);
    std::vector<CToken *> declarations;
    for (CToken &token : llvm::drop_begin(storage, own)) {
      token.source = {};
      declarations.push_back(&token);
    }
    tokens.insert(tokens.begin(), declarations.begin(), declarations.end());
  }
  llvm::StringRef end = text.substr(text.size());
  tokens.push_back(&storage.emplace_back(antlr4::Token::EOF, end, SourceSpan::of(end)));
  tokens = withoutForeignWords(tokens, diagnostics);
  llvm::erase_if(tokens, [](const CToken *token) { return token->type == CTokenType::Volatile; });
  markTypeNames(tokens);
  for (size_t i = 0; i < tokens.size(); ++i)
    tokens[i]->index = i;
}

bool CTokenBuffer::startsThreads() const {
  return llvm::any_of(
      tokens, [](const CToken *token) { return token->text == "pthread_create" || token->text == "thrd_create"; });
}

} // namespace tenon
