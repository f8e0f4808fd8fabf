//===- Operators.h - Operators on constants -------------------------------===//

#ifndef TENON_LIB_IR_CODE_OPERATORS_H
#define TENON_LIB_IR_CODE_OPERATORS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// Applies a node's operator to constant operands. Returns null if the operation fails.
ConstantRef applyOperator(const Expr &e, llvm::ArrayRef<ConstantRef> operands);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_OPERATORS_H
