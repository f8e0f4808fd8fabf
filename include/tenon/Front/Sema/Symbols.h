//===- tenon/Front/Sema/Symbols.h - The names of a text -------------------===//
//
// An action has no definition in FSP: its symbol stands for a part of labels, wherever that is written (`put` in
// `left.put`). Labels are sequences of such parts, so that changing one everywhere leaves a model as it is. A channel,
// an operation and a member of a set are the symbols of their actions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_SYMBOLS_H
#define TENON_FRONT_SEMA_SYMBOLS_H

#include "tenon/Front/Syntax/Walk.h"

#include <optional>
#include <vector>

namespace tenon {

enum class SymbolKind {
  Constant,
  Range,
  Set,
  Parameter,
  Variable, ///< Of an index: `[i:0..3]`.
  Process,
  LocalProcess,
  Composite,
  Property, ///< Also an observer.
  Progress,
  Menu, ///< Also an animation.
  Fluent,
  Assertion, ///< Also a constraint.
  Import,
  Component,
  DataVariable,
  Function,
  Channel,
  Action,
  Operation,
  Record,
  Member, ///< Of a record.
  Spec,
  Invariant,
  SharedVariable,
  Type, ///< The name that a `typedef` gives.
};

/// What a kind is called, in lower case.
llvm::StringRef symbolKindName(SymbolKind kind);

using SymbolId = uint32_t;

struct Symbol {
  SymbolKind kind = SymbolKind::Action;
  llvm::StringRef name;
  llvm::SMRange definition;       ///< Its name where it is defined; invalid for actions that are not values.
  llvm::SMRange extent;           ///< All of the definition or declaration.
  std::optional<SymbolId> parent; ///< The definition within which it can be used; none: everywhere.
  bool isInMacro = false;         ///< C: some use comes out of a macro.

  // Only the symbols of a model have these.
  std::optional<ast::Node> node = {};           ///< It declares the name. A plain action has none.
  const ast::TypeName *type = nullptr;          ///< Of a variable or a member, of messages, or of a result.
  llvm::ArrayRef<const ast::Expr *> sizes = {}; ///< They stand behind the name of an array.
  llvm::SMRange scope = {}; ///< A parameter, an index or a variable that is not shared is in scope here.

  /// The node, if it belongs to this class. Otherwise null.
  template <typename Class> const Class *as() const { return node ? node->as<Class>() : nullptr; }
  bool isMutex() const { return as<ast::SharedDefinition>() && as<ast::SharedDefinition>()->isMutex; }
};

struct Occurrence {
  llvm::SMRange range;
  SymbolId symbol = 0;
  bool isDefinition = false;
};

/// The symbols of some files. Strings and ranges point into their texts.
class SymbolTable {
public:
  llvm::ArrayRef<Symbol> symbols() const { return all; }
  /// In the order of their places within a file, file by file.
  llvm::ArrayRef<Occurrence> occurrences() const { return uses; }
  const Symbol &operator[](SymbolId id) const { return all[id]; }
  /// Returns the occurrence of a name that contains this place or ends at it.
  const Occurrence *find(llvm::SMLoc place) const;
  std::vector<Occurrence> occurrencesOf(SymbolId symbol) const;
  /// Finds the top-level definition of this name.
  std::optional<SymbolId> findGlobal(llvm::StringRef name) const;

private:
  friend class Meanings;
  friend class CSymbolCollector;
  void sort();

  std::vector<Symbol> all;
  std::vector<Occurrence> uses;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_SYMBOLS_H
