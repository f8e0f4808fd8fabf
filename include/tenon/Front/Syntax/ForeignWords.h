//===- tenon/Front/Syntax/ForeignWords.h - Words of other languages -------===//
//
// Advice on what to write instead of a word of C, pthreads, Go, Java or Promela. None of these words is reserved, so
// the advice is given only where there is already an error.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_FOREIGNWORDS_H
#define TENON_FRONT_SYNTAX_FOREIGNWORDS_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

/// The syntactic role of a word of another language: `proctype` begins a Definition, and `static` is a Qualifier.
enum class WordUse { Definition, Statement, Qualifier, Type, Call, Value };

/// Returns a note that gives Tenon's equivalent of the word, or an empty string for an unknown word. Types, calls and
/// values are matched case-insensitively.
llvm::StringRef adviceForForeignWord(WordUse use, llvm::StringRef word);

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_FOREIGNWORDS_H
