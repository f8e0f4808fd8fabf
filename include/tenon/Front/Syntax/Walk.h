//===- tenon/Front/Syntax/Walk.h - The traversal of the syntax tree -------===//
//
// Only Walk.cpp knows which children a node has, and it stops compiling when a kind of node is added. Code that looks
// for something in the tree therefore names just the nodes that it cares about:
//
//   ast::walk(&definition, [&](ast::Node node) {
//     if (const auto *call = node.as<ast::CallExpr>())
//       callees.insert(call->callee.name);
//     return true;
//   });
//
// The time is linear in the number of nodes visited. The parser's limits on nesting bound the depth of the recursion.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_WALK_H
#define TENON_FRONT_SYNTAX_WALK_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"

#include <variant>

namespace tenon::ast {

/// A pointer to any node of the syntax tree, whatever its base class. Smaller pieces, such as a name, a PathStep or the
/// branch of an `if`, are not nodes. Their contents count as children of the enclosing node.
class Node {
public:
  using Pointer = std::variant<const Definition *, const Parameter *, const LocalProcess *, const ProcessBody *,
                               const Alternative *, const Action *, const CompositeBody *, const RelabelClause *,
                               const FormulaNode *, const Statement *, const SimpleStatement *, const Declaration *,
                               const Declarator *, const Formal *, const TypeName *, const Expr *, const IndexSpec *,
                               const LabelElement *, const LabelSet *>;

  /// The pointer must not be null.
  template <typename Class> Node(const Class *node) : pointer(node) {}

  /// Casts the node to `Class`, which may be a base such as `Expr` or a leaf such as `CallExpr`. Returns null on a
  /// mismatch.
  template <typename Class> const Class *as() const {
    constexpr size_t Family = Pointer(static_cast<const Class *>(nullptr)).index();
    const auto *held = std::get_if<Family>(&pointer);
    return held ? llvm::dyn_cast<Class>(*held) : nullptr;
  }
  /// Returns true if the node is an instance of one of `Classes`.
  template <typename... Classes> bool is() const { return (... || (as<Classes>() != nullptr)); }

  Pointer pointer;
};

/// Visits the direct children of a node, in source order.
void forEachChild(Node node, llvm::function_ref<void(Node)> visit);

/// Visits a node and its descendants, in source order. `enter` is called before the children of a node, and `leave`
/// after them. If `enter` returns false, the node's children and its `leave` are skipped.
void walk(Node root, llvm::function_ref<bool(Node)> enter, llvm::function_ref<void(Node)> leave = {});

/// Returns the direct subexpressions, in source order. They include the indices of a callee and the bounds and sets of
/// a quantifier, but nothing within a label constant or a set of labels, which belong to plain FSP.
llvm::SmallVector<const Expr *, 4> subexpressionsOf(const Expr &e);

/// Returns true if an expression or one of its subexpressions, at any depth, satisfies `isSought`. Searches in
/// preorder, and stops at the first match.
bool anySubexpression(const Expr &e, llvm::function_ref<bool(const Expr &)> isSought);

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_WALK_H
