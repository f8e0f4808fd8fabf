//===- Declarations.h - What a text declares while it is typed ------------===//
//
// The parser leaves out a definition with a syntax error, and the one that is being typed nearly always has one. So the
// declarations of data are read off the words, wherever they make sense. Their types are known only as far as members
// and tags depend on them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_DECLARATIONS_H
#define TENON_LIB_SERVICES_LSP_DECLARATIONS_H

#include "Words.h"

#include <memory>

namespace tenon::lsp {

struct RoughType {
  enum class Kind { Other, Named, Array, List, Set, Option, Channel, Buffer, Component, Mutex, Cond, Thread };
  Kind kind = Kind::Other;
  llvm::StringRef name = {};                   ///< Of a named type or a component.
  std::shared_ptr<const RoughType> inner = {}; ///< That of the elements or messages.
  llvm::StringRef tag = {};                    ///< A union is known to have it.

  RoughType within(Kind outer) const { return {outer, {}, std::make_shared<RoughType>(*this)}; }
  RoughType element() const { return inner ? *inner : RoughType(); }
};

struct Declared {
  enum class Kind {
    Variable,
    Index, ///< Its type is that of the members of `domain`.
    Function,
    Channel,
    Component,
    Prefix, ///< A composition puts it before a component.
    Record, ///< Also a union.
    Enumeration,
    Alias, ///< A `typedef` or a range.
    Member,
    Tag,
    Enumerator,
  };
  Kind kind = Kind::Variable;
  llvm::StringRef name;
  size_t position = 0;        ///< That of its name among the words.
  std::string text;           ///< The declaration without an initializer or a body.
  RoughType type = {};        ///< Of a function, that of its result.
  llvm::StringRef owner = {}; ///< Its type or its component, or the primitive that a function of the library is for.
  llvm::StringRef tag = {};   ///< That of a member of a union, or the one that an index selects.
  size_t domain = 0;          ///< The last word of what an index ranges over.
  size_t scopeBegin = 0, scopeEnd = SIZE_MAX;

  bool isType() const { return kind == Kind::Record || kind == Kind::Enumeration || kind == Kind::Alias; }
  bool isVisibleAt(size_t at) const { return scopeBegin <= at && at <= scopeEnd; }
};

/// Returns the declarations of types and components, and then all others, each in the order of the words.
std::vector<Declared> declarationsIn(const Words &words);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_DECLARATIONS_H
