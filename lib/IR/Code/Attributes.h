//===- Attributes.h - Computing the attributes of a node ------------------===//

#ifndef TENON_LIB_IR_CODE_ATTRIBUTES_H
#define TENON_LIB_IR_CODE_ATTRIBUTES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// These functions read only the attributes of a node's direct parts, and do not recurse.
std::optional<Interval> boundsOf(const Expr &e);
Effects effectsOf(const Expr &e);
Effects effectsOf(const Stmt &s);
Effects effectsOf(const Function &function);

/// Returns true if a Convert can fail. Only a conversion to a set of flags can, at any depth, since such a set cannot
/// represent a member outside its type. Any other value has to fit only when it is stored.
bool conversionMayFail(DataType from, DataType to);

/// Returns the operator that combines two instances of a binder, such as And for Forall.
inline Op combiningOpOf(Op binder) {
  constexpr Op Joins[] = {Op::And, Op::Or, Op::Add, Op::Lesser, Op::Larger, Op::Union, Op::Lesser};
  return Joins[static_cast<int>(binder) - static_cast<int>(Op::Forall)];
}

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_ATTRIBUTES_H
