//===- Attributes.h - What follows from a node and its parts --------------===//

#ifndef TENON_LIB_IR_CODE_ATTRIBUTES_H
#define TENON_LIB_IR_CODE_ATTRIBUTES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Each of these reads the attributes of the parts, and does not go deeper.
std::optional<Interval> boundsOf(const Expr &e);
Effects effectsOf(const Expr &e);
Effects effectsOf(const Stmt &s);
Effects effectsOf(const Function &function);

/// Whether a Convert can fail. A set of flags has no place for a member outside of its type, at whatever depth it
/// stands. Any other value has to fit only when it is stored.
bool conversionMayFail(DataType from, DataType to);

/// The operator that joins two instances of a binder.
inline Op joinOf(Op binder) {
  constexpr Op Joins[] = {Op::And, Op::Or, Op::Add, Op::Lesser, Op::Larger, Op::Union, Op::Lesser};
  return Joins[static_cast<int>(binder) - static_cast<int>(Op::Forall)];
}

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_ATTRIBUTES_H
