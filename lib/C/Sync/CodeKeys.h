//===- CodeKeys.h - Code, apart from its layout ---------------------------===//
//
// Keys are made from the syntax tree, in which macros have been replaced. So they do not depend on blanks, comments and
// parentheses, and they change with the definition of a macro.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_CODEKEYS_H
#define TENON_LIB_C_SYNC_CODEKEYS_H

#include "CodeOutline.h"

namespace tenon::seq::sync {

/// A shape leaves out the values of constants.
enum class Detail { Shape, Exact };

std::string keyOf(const ast::CExpr &expr, Detail detail);
/// The key of the statement without its children.
std::string keyOf(const Node &node, Detail detail);
/// Those of the expressions that are no operand of another. They must be in the order of Node::expressions.
std::vector<const ast::CExpr *> rootsOf(llvm::ArrayRef<const ast::CExpr *> expressions);

/// A constant in two versions.
struct ConstantPair {
  const ast::CExpr *old, *now;
};
/// Finds the constants that differ in two lists of expressions. There are none unless the lists have the same shape.
std::vector<ConstantPair> differentConstants(llvm::ArrayRef<const ast::CExpr *> old,
                                             llvm::ArrayRef<const ast::CExpr *> now);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_CODEKEYS_H
