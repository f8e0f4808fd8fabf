//===- CodeKeys.cpp - Code, apart from its layout -------------------------===//

#include "CodeKeys.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq::sync {

static bool isConstant(const ast::CExpr &expr) {
  return is_contained({ExprForm::Integer, ExprForm::Floating, ExprForm::Unary, ExprForm::Binary, ExprForm::Cast,
                       ExprForm::Conditional},
                      expr.kind) &&
         all_of(expr.operands, [](const ast::CExpr *operand) { return isConstant(*operand); });
}

/// The key of the expression without its operands.
static std::string operatorKeyOf(const ast::CExpr &expr) {
  StringRef unparsed = expr.body || expr.initial ? textAt(expr.source.range) : expr.text;
  return formatv("{0} {1} {2} {3} {4} {5} {6} {7} {8} {9}", static_cast<int>(expr.kind), expr.name, unparsed,
                 expr.value, static_cast<int>(expr.unaryOp), static_cast<int>(expr.binaryOp), expr.isCompound,
                 expr.isPostfix, expr.type.width, expr.operands.size());
}

std::string keyOf(const ast::CExpr &expr, Detail detail) {
  if (detail == Detail::Shape && isConstant(expr))
    return "#";
  std::string key = "(" + operatorKeyOf(expr);
  for (const ast::CExpr *operand : expr.operands)
    key += keyOf(*operand, detail);
  return key + ")";
}

static size_t sizeOf(const ast::CExpr *expr) {
  size_t size = 1;
  for (const ast::CExpr *operand : expr->operands)
    size += sizeOf(operand);
  return size;
}

std::vector<const ast::CExpr *> rootsOf(ArrayRef<const ast::CExpr *> expressions) {
  std::vector<const ast::CExpr *> roots;
  for (; !expressions.empty(); expressions = expressions.drop_front(sizeOf(expressions.front())))
    roots.push_back(expressions.front());
  return roots;
}

static std::string keyOf(ArrayRef<const ast::CExpr *> expressions, Detail detail) {
  std::string key;
  for (const ast::CExpr *root : rootsOf(expressions))
    key += keyOf(*root, detail);
  return key;
}

std::string keyOf(const Node &node, Detail detail) {
  std::string key = std::to_string(static_cast<int>(node.form)) + node.syntax->label.str();
  for (const ast::CDeclarator &item : node.syntax->declaration.items)
    key += " " + item.name.name.str();
  return key + keyOf(node.expressions, detail);
}

static void compareConstants(const ast::CExpr &old, const ast::CExpr &now, std::vector<ConstantPair> &found) {
  if (operatorKeyOf(old) == operatorKeyOf(now)) {
    for (auto [earlier, later] : zip(old.operands, now.operands))
      compareConstants(*earlier, *later, found);
    return;
  }
  // What is typed alike and still has another value, as `__LINE__` does, has only moved.
  if (textAt(old.source.origin) != textAt(now.source.origin) || !old.operands.empty() || !now.operands.empty())
    found.push_back({&old, &now});
}

std::vector<ConstantPair> differentConstants(ArrayRef<const ast::CExpr *> old, ArrayRef<const ast::CExpr *> now) {
  std::vector<ConstantPair> found;
  if (keyOf(old, Detail::Shape) == keyOf(now, Detail::Shape))
    for (auto [earlier, later] : zip(rootsOf(old), rootsOf(now)))
      compareConstants(*earlier, *later, found);
  return found;
}

} // namespace tenon::seq::sync
