//===- tenon/Front/Sema/BuiltinWords.h - What is built into components ----===//
//
// The calls, members and words that a model can use without defining them. The checkers accept only the built-in calls
// and members that are listed here. The editor uses the list for completion and documentation.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_BUILTINWORDS_H
#define TENON_FRONT_SEMA_BUILTINWORDS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

namespace tenon {

struct BuiltinWord {
  enum class Kind {
    FunctionWithEffect, ///< A function that only a component can call: `cas(x, 0, 1)`.
    Function,           ///< A function that a condition can call too: `min(a, b)`.
    Quantifier,         ///< A quantifier or an aggregate, such as `count [i:R] (e)`.
    Value,              ///< A constant or an operator: `none`, `is`.
    Statement,
    Type,
    // The remaining kinds are members, which follow a dot.
    MutexMember,
    CondVariableMember,
    ThreadMember,
    ListMember,
    BufferMember,
  };
  Kind kind;
  llvm::StringRef name;
  llvm::StringRef usage;         ///< The syntax, such as `bool cas(T &x, T old, T new)`.
  llvm::StringRef documentation; ///< The documentation, in whole sentences with code in backquotes.
};

llvm::ArrayRef<BuiltinWord> builtinWords();

/// Returns the built-in word of this kind and name, or null.
const BuiltinWord *findBuiltin(BuiltinWord::Kind kind, llvm::StringRef name);

} // namespace tenon

#endif // TENON_FRONT_SEMA_BUILTINWORDS_H
