//===- Declarations.h - Declarations in a text with syntax errors ---------===//
//
// The parser drops a definition with a syntax error, and the definition being typed nearly always has one. So data
// declarations are recovered directly from the tokens (Words.h), wherever those look like a declaration. Types are
// determined only as far as is needed to complete members and union tags.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_DECLARATIONS_H
#define TENON_LIB_SERVICES_LSP_DECLARATIONS_H

#include "Words.h"

#include <memory>

namespace tenon::lsp {

struct ApproximateType {
  enum class Kind { Other, Named, Array, List, Set, Option, Channel, Buffer, Component, Mutex, Cond, Thread };
  Kind kind = Kind::Other;
  llvm::StringRef name = {};                               ///< The name of a named type or a component.
  std::shared_ptr<const ApproximateType> elementType = {}; ///< The type of the elements or messages.
  llvm::StringRef knownUnionTag = {};                      ///< The tag that a union is known to have.

  ApproximateType wrappedIn(Kind outer) const { return {outer, {}, std::make_shared<ApproximateType>(*this)}; }
  ApproximateType element() const { return elementType ? *elementType : ApproximateType(); }
};

struct ScannedDeclaration {
  enum class Kind {
    Variable,
    Index, ///< An index variable, such as `m` in `[m:net]`. Its type is the element type of the set that it ranges
           ///< over.
    Function,
    Channel,
    Component,
    Prefix, ///< A label that a composition puts before a component, such as `left` in `left:Node`.
    Record, ///< A record or a union.
    Enumeration,
    Alias, ///< A `typedef` or a range.
    Member,
    Tag,
    Enumerator,
  };
  Kind kind = Kind::Variable;
  llvm::StringRef name;
  size_t nameTokenIndex = 0;      ///< The index of the name's token in Words.
  std::string text;               ///< The declaration without an initializer or a body.
  ApproximateType type = {};      ///< The declared type, or a function's result type.
  llvm::StringRef ownerName = {}; ///< The enclosing type or component. For a library function, the type of its first
                                  ///< parameter, if that is a reference.
  llvm::StringRef unionTag =
      {}; ///< The union tag that a member belongs to, or that an index selects, such as `get` in `[get m:net]`.
  size_t domainLastToken = 0; ///< The last token of the expression that an index ranges over.
  size_t scopeBegin = 0, scopeEnd = SIZE_MAX;

  bool isType() const { return kind == Kind::Record || kind == Kind::Enumeration || kind == Kind::Alias; }
  bool isVisibleAt(size_t at) const { return scopeBegin <= at && at <= scopeEnd; }
};

/// Returns the declarations of types and components, and then all others, each group in source order.
std::vector<ScannedDeclaration> declarationsIn(const Words &words);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_DECLARATIONS_H
