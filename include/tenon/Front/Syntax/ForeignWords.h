//===- tenon/Front/Syntax/ForeignWords.h - Words of other languages -------===//
//
// What a model has in place of a word of C, pthreads, Go, Java or Promela. None of these words is reserved, so the
// advice is only for a place that is known to be wrong.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_FOREIGNWORDS_H
#define TENON_FRONT_SYNTAX_FOREIGNWORDS_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

/// How a word is used.
enum class WordUse { Definition, Statement, Qualifier, Type, Call, Value };

/// The text of a note that gives Tenon's way, or nothing for an unknown word. The case of types, calls and values does
/// not matter.
llvm::StringRef foreignAdvice(WordUse use, llvm::StringRef word);

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_FOREIGNWORDS_H
