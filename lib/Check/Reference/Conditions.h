//===- Conditions.h - Invariants, targets and fluents as they are written -===//

#ifndef TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
#define TENON_LIB_CHECK_REFERENCE_CONDITIONS_H

#include "Definitions.h"

#include "tenon/Check/Reference/System.h"

namespace tenon::reference {

struct BoundCondition {
  const ast::Expr *expression = nullptr;
  Instance instance;                                        ///< Its parameters are the indices of a fluent.
  std::vector<std::unique_ptr<ast::Identifier>> names = {}; ///< Of the indices of a condition in a formula.
};

BoundCondition bind(const Condition &condition, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_CONDITIONS_H
