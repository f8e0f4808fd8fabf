//===- tenon/IR/Code/Positions.h - Numbering the values of a type ---------===//
//
// These functions build expressions that compute DataType::valueAt() and DataType::positionOf() at run time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_POSITIONS_H
#define TENON_IR_CODE_POSITIONS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// Returns `length * row + offset`.
ExprRef flatPosition(const llvm::DynamicAPInt &length, const ExprRef &row, const ExprRef &offset);
/// Returns `position / stride % count`, for a position that is not negative.
ExprRef digitOf(const ExprRef &position, const llvm::DynamicAPInt &stride, const llvm::DynamicAPInt &count);

ExprRef valueAtPosition(DataType type, const ExprRef &position);
/// Returns the position of the value with these scalars, which must fit the type.
ExprRef positionOfScalars(DataType type, llvm::ArrayRef<ExprRef> scalars);

} // namespace tenon::ir

#endif // TENON_IR_CODE_POSITIONS_H
