//===- tenon/Front/Syntax/Tokens.h - A text as a row of words -------------===//
//
// These functions tell an editor where the words of a text are and which words are reserved. The text need not be
// well-formed.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_TOKENS_H
#define TENON_FRONT_SYNTAX_TOKENS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// A word, number, operator or comment of a model.
struct TextToken {
  enum class Kind {
    Keyword,   ///< Also words that are keywords within a component, an observer or a declaration of channels only.
    UpperName, ///< `N`, `P`
    LowerName, ///< `a`, `i`; also the words of goals.
    Number,
    String, ///< Closed or not.
    Operator,
    Comment,
  };
  Kind kind = Kind::Operator;
  llvm::StringRef text; ///< Points into the text.
};

/// Returns the tokens and comments of a model in order, in linear time. Text that forms no token is skipped.
std::vector<TextToken> tokenize(llvm::StringRef text);

/// Words that no name of a model may be, in order.
llvm::ArrayRef<std::string> reservedWords();

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_TOKENS_H
