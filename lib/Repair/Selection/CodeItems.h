//===- CodeItems.h - The statements of two versions, side by side ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CODEITEMS_H
#define TENON_LIB_REPAIR_SELECTION_CODEITEMS_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/SourceEdit.h"

#include "llvm/ADT/DenseSet.h"

#include <deque>

namespace tenon {

/// A simple statement, or the head of a statement that has others in it.
struct CodeItem {
  enum class Kind {
    Start,       ///< A component or a function begins.
    Head,        ///< It decides whether some other items run, as `if (c)` or `select` does.
    Assertion,   ///< It includes the conditions and loops that stand around nothing but assertions.
    Action,      ///< A plain action, or the name of a `step`.
    Jump,        ///< `return`, `break` or `continue`
    Declaration, ///< It may have initial values.
    Guard,       ///< `when (c)` or `assume(c)`
    Bracket,     ///< A lock is taken or released, or an `atomic` block begins or ends.
    Work,        ///< A store, a message or a call.
  };
  Kind kind = Kind::Work;
  std::string code;    ///< As codeOf() returns it.
  llvm::SMRange range; ///< Of a head, this leaves the bodies out.
  const ast::Definition *definition = nullptr;
  const ast::Statement *statement = nullptr; ///< It is null where a component begins.

  /// This is the whole statement, with any `when` or mark in front of it.
  const ast::Statement *whole = nullptr;
  bool isInList = false;                              ///< Otherwise it is a body without braces.
  llvm::SmallVector<const ast::Statement *, 1> marks; ///< These `idle`, `weak`, `strong` or `unfair` stand before it.

  const CodeItem *parent = nullptr; ///< The innermost Head or Start around it.
  size_t way = 0;                   ///< It lies in this branch of its parent. `else` is the second of an `if`.
  size_t position = 0;              ///< Among all items.

  /// Returns the branch of a head in which it lies at any depth, if it does.
  std::optional<size_t> wayIn(const CodeItem &head) const;
};

/// The components and functions of a model, as one list in the order of the text. The model must outlive it.
class CodeItems {
public:
  explicit CodeItems(const LoadedModel &loaded);

  /// Whether a definition stands in the file itself, and is not `given`.
  bool isEditable(const ast::Definition &definition) const;
  /// The nearest statement before (-1) or behind (1) an item in its own branch, without assertions, brackets and
  /// declarations. It may be null.
  const CodeItem *neighborOf(const CodeItem &item, int direction) const;

  SourceEdit replacing(llvm::SMRange range, std::string code) const;
  /// These put a statement beside an item, and add braces where it takes them.
  std::vector<SourceEdit> insertingBefore(const CodeItem &item, llvm::StringRef statement) const;
  std::vector<SourceEdit> insertingBehind(const CodeItem &item, llvm::StringRef statement) const;

  const LoadedModel &loaded;
  const SymbolTable symbols;
  std::deque<CodeItem> all;
};

/// Says which items of one version are those of another. It keeps as many as it can in their order, and then pairs
/// the other equal ones. The time is that of differencesOf().
class CodeAlignment {
public:
  CodeAlignment(const CodeItems &before, const CodeItems &after);

  /// The item with the same code in the other version, or null. It works in both directions, like the next.
  const CodeItem *sameAs(const CodeItem &item) const { return same.lookup(&item); }
  /// The same item, or else one of its kind that has taken its place, or else null.
  const CodeItem *counterpartOf(const CodeItem &item) const;

  /// Returns the edits that put a statement into the new version where an old item stood. There are none if nothing is
  /// left of its neighbors.
  std::vector<SourceEdit> restoring(const CodeItem &old, llvm::StringRef statement) const;

  const CodeItems &before, &after;

private:
  llvm::DenseMap<const CodeItem *, const CodeItem *> same, replaced;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CODEITEMS_H
