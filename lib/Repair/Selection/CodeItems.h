//===- CodeItems.h - Aligning the statements of two versions --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CODEITEMS_H
#define TENON_LIB_REPAIR_SELECTION_CODEITEMS_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/SourceEdit.h"

#include "llvm/ADT/DenseSet.h"

#include <deque>

namespace tenon {

/// A simple statement, or the head of a compound statement.
struct CodeItem {
  enum class Kind {
    DefinitionStart,      ///< The start of a component or a function.
    CompoundHead,         ///< The head of a compound statement, such as `if (c)` or `select`.
    Assertion,            ///< An assertion, together with any `if`s and loops around it that contain only assertions.
    Action,               ///< An action without data, or the name of a `step` block.
    Jump,                 ///< `return`, `break` or `continue`
    Declaration,          ///< A declaration, possibly with initial values.
    Guard,                ///< `when (c)` or `assume(c)`
    LockOrAtomicBoundary, ///< A lock is acquired or released, or an `atomic` block begins or ends.
    StoreMessageOrCall,   ///< A store, a message or a call.
  };
  Kind kind = Kind::StoreMessageOrCall;
  std::string code;    ///< The item's source text, normalized by codeWithoutLayout().
  llvm::SMRange range; ///< The source range. For a CompoundHead, it excludes the bodies.
  const ast::Definition *definition = nullptr;
  const ast::Statement *statement = nullptr; ///< Null for the DefinitionStart item of a component.

  /// The whole statement, including any `when`, `idle` or fairness keyword before it.
  const ast::Statement *wholeStatement = nullptr;
  bool isInStatementList =
      false; ///< False if the item is the unbraced body of a compound statement, as in `if (c) x++;`.
  /// The `idle`, `weak`, `strong` or `unfair` marks before the item.
  llvm::SmallVector<const ast::Statement *, 1> marks;

  const CodeItem *parent = nullptr; ///< The innermost enclosing CompoundHead or DefinitionStart item.
  size_t branchIndex = 0; ///< The index of the parent's branch that contains the item. For an `if`, 0 is the then
                          ///< branch and 1 the `else`.
  size_t position = 0;    ///< The item's index in CodeItems::itemList.

  /// Returns the index of the branch of `head` that contains this item at any depth, if any.
  std::optional<size_t> branchIndexIn(const CodeItem &head) const;
};

/// The statements of all components and functions of a model, flattened into one list in source order. The model must
/// outlive this object.
class CodeItems {
public:
  explicit CodeItems(const LoadedModel &loaded);

  /// Returns true if the definition is in the main file, and is not `given`.
  bool isEditable(const ast::Definition &definition) const;
  /// Returns the nearest item before (-1) or after (1) `item` in the same branch, or null. Skips assertions,
  /// declarations, and the boundaries of locked or atomic sections.
  const CodeItem *neighborOf(const CodeItem &item, int direction) const;

  SourceEdit replacementEdit(llvm::SMRange range, std::string code) const;
  /// Returns the edits that insert `statement` before `item`, adding braces where needed. insertionAfter() is
  /// analogous.
  std::vector<SourceEdit> insertionBefore(const CodeItem &item, llvm::StringRef statement) const;
  std::vector<SourceEdit> insertionAfter(const CodeItem &item, llvm::StringRef statement) const;

  const LoadedModel &loaded;
  const SymbolTable symbols;
  std::deque<CodeItem> itemList;
};

/// Pairs the statements of two versions of a model. A diff matches as many as possible in order, and the remaining
/// equal ones are paired as moved. The diff (diffHunksOf()) dominates the time.
class CodeAlignment {
public:
  CodeAlignment(const CodeItems &before, const CodeItems &after);

  /// Returns the item with the same code in the other version, or null. Works in both directions, as does
  /// counterpartOf().
  const CodeItem *identicalItemOf(const CodeItem &item) const { return identicalItems.lookup(&item); }
  /// Returns identicalItemOf(item), or else an item of the same kind that has replaced it, or else null.
  const CodeItem *counterpartOf(const CodeItem &item) const;

  /// Returns the edits that insert a statement into the new version where the item `old` was. Returns none if all its
  /// neighbors are gone.
  std::vector<SourceEdit> editsRestoring(const CodeItem &old, llvm::StringRef statement) const;

  const CodeItems &oldItems, &newItems;

private:
  llvm::DenseMap<const CodeItem *, const CodeItem *> identicalItems, replacedItems;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CODEITEMS_H
