//===- CTokenBuffer.cpp - The tokens of a C file, without macros ----------===//

#include "CTokenBuffer.h"

#include "CForeignWords.h"
#include "CPreprocessor.h"

namespace tenon {

CTokenBuffer::CTokenBuffer(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                           DiagnosticEngine &diagnostics) {
  isIncomplete = !preprocess(text, surroundings, context, diagnostics, storage);
  for (CToken &token : storage)
    tokens.push_back(&token);
  llvm::StringRef end = text.substr(text.size());
  tokens.push_back(&storage.emplace_back(antlr4::Token::EOF, end, SourceSpan::of(end)));
  tokens = withoutForeignWords(tokens, diagnostics);
  markTypeNames();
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

//===----------------------------------------------------------------------===//
// Names of types
//===----------------------------------------------------------------------===//

/// The names that a typedef declares stand before a `,`, `;` or `[` outside of braces, or in `(*name)`.
void CTokenBuffer::declareTypes(size_t typedefToken, llvm::StringSet<> &names) {
  int depth = 0;
  for (size_t i = typedefToken + 1; i < tokens.size(); ++i) {
    size_t type = tokens[i]->type, next = at(i + 1).type;
    if (type == CTokenType::LeftBrace)
      ++depth;
    if (type == CTokenType::RightBrace)
      --depth;
    if (depth > 0)
      continue;
    if (type == CTokenType::Semicolon)
      return;
    bool ends = next == CTokenType::Semicolon || next == CTokenType::Comma || next == CTokenType::LeftBracket ||
                (next == CTokenType::RightParen && at(i - 1).type == CTokenType::Star);
    if ((type == CTokenType::Identifier || type == CTokenType::TypeName) && ends) {
      tokens[i]->type = CTokenType::Identifier;
      names.insert(tokens[i]->text);
    }
  }
}

void CTokenBuffer::markTypeNames() {
  llvm::StringSet<> names;
  for (const char *name :
       {"bool", "size_t", "ssize_t", "int8_t", "int16_t", "int32_t", "int64_t", "uint8_t", "uint16_t", "uint32_t",
        "uint64_t", "FILE", "time_t", "ptrdiff_t", "intptr_t", "uintptr_t", "intmax_t", "uintmax_t"})
    names.insert(name);
  for (size_t i = 0; i < tokens.size(); ++i) {
    if (tokens[i]->type == CTokenType::Typedef) {
      // What the declared type is made of comes before its name is known.
      size_t end = i + 1;
      for (int depth = 0; end < tokens.size() && (depth > 0 || tokens[end]->type != CTokenType::Semicolon); ++end) {
        depth += tokens[end]->type == CTokenType::LeftBrace ? 1 : tokens[end]->type == CTokenType::RightBrace ? -1 : 0;
        if (tokens[end]->type == CTokenType::Identifier && names.contains(tokens[end]->text))
          tokens[end]->type = CTokenType::TypeName;
      }
      declareTypes(i, names);
      i = end;
      continue;
    }
    bool isMember = i > 0 && (tokens[i - 1]->type == CTokenType::Dot || tokens[i - 1]->type == CTokenType::Arrow);
    if (tokens[i]->type == CTokenType::Identifier && !isMember && names.contains(tokens[i]->text))
      tokens[i]->type = CTokenType::TypeName;
  }
}

} // namespace tenon
