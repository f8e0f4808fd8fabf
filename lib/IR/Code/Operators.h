//===- Operators.h - Operators on constants -------------------------------===//

#ifndef TENON_LIB_IR_CODE_OPERATORS_H
#define TENON_LIB_IR_CODE_OPERATORS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// The value of a node that only computes with the values of its operands, or null if it fails.
ConstantRef applyOperator(const Expr &e, llvm::ArrayRef<ConstantRef> operands);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_OPERATORS_H
