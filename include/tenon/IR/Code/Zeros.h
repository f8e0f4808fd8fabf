//===- tenon/IR/Code/Zeros.h - Long constants that are all zero -----------===//
//
// The constant for an empty list has a zero for each slot of its capacity, and the passes create many empty lists. So
// all-zero constants of equal length share their storage.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_ZEROS_H
#define TENON_IR_CODE_ZEROS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// Returns a constant of `count` zeros. For a large count, reuses the calling thread's constant if one is still alive.
ConstantRef zeros(uint64_t count);

/// Returns a constant with these scalars, using zeros() if all are 0.
ConstantRef constantWith(std::vector<Rational> scalars);

/// Returns true if all scalars are 0. Takes constant time for a result of zeros().
bool isAllZero(const ConstantRef &constant);

/// Returns true if every scalar of a type can be 0.
bool allowsAllZeroValue(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_ZEROS_H
