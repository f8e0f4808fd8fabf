//===- Attributes.h - Computing the attributes of a node ------------------===//

#ifndef TENON_LIB_IR_CODE_ATTRIBUTES_H
#define TENON_LIB_IR_CODE_ATTRIBUTES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// boundsOf() and effectsOf() compute a node's attributes from those stored in its direct parts, without recursion.
std::optional<Interval> boundsOf(const Expr &e);
Effects effectsOf(const Expr &e);
Effects effectsOf(const Stmt &s);
Effects effectsOf(const Function &function);

/// Returns true if converting between these types can fail. That needs a `set<T>` somewhere in `to`, because a bit set
/// cannot represent a member outside T. Other values are range-checked only when they are stored.
bool conversionMayFail(DataType from, DataType to);

/// Returns the binary operator that a quantifier or aggregate folds its values with, such as And for Forall.
inline Op combiningOpOf(Op binder) {
  constexpr Op Joins[] = {Op::And, Op::Or, Op::Add, Op::MinOfTwo, Op::MaxOfTwo, Op::Union, Op::MinOfTwo};
  return Joins[static_cast<int>(binder) - static_cast<int>(Op::Forall)];
}

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_ATTRIBUTES_H
