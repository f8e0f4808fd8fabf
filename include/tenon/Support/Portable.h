//===- tenon/Support/Portable.h - What versions of LLVM spell apart -------===//
//
// LLVM 22 deprecates `StringSwitch::Cases` with single words and `make_scope_exit`, and LLVM 19 lacks what replaces
// them. These two work with every version.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_PORTABLE_H
#define TENON_SUPPORT_PORTABLE_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

#include <initializer_list>
#include <optional>
#include <utility>

namespace tenon {

/// Gives the value of the first case that has the word, as llvm::StringSwitch does. Takes time linear in the cases.
template <typename T> class WordSwitch {
public:
  explicit WordSwitch(llvm::StringRef word) : word(word) {}

  WordSwitch &on(std::initializer_list<llvm::StringRef> words, T value) {
    if (!found && llvm::is_contained(words, word))
      found.emplace(std::move(value));
    return *this;
  }
  T otherwise(T value) { return std::move(found ? *found : value); }

private:
  llvm::StringRef word;
  std::optional<T> found;
};

/// Calls a function at the end of its scope.
template <typename Function> class [[nodiscard]] ScopeExit {
public:
  explicit ScopeExit(Function function) : function(std::move(function)) {}
  ScopeExit(const ScopeExit &) = delete;
  ScopeExit &operator=(const ScopeExit &) = delete;
  ~ScopeExit() { function(); }

private:
  Function function;
};

} // namespace tenon

#endif // TENON_SUPPORT_PORTABLE_H
