//===- tenon/IR/Code/Zeros.h - Long constants that are all zero -----------===//
//
// An empty list has a scalar for each of its slots, and the passes create many empty lists, so these share storage.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_ZEROS_H
#define TENON_IR_CODE_ZEROS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// Returns `count` zeros. A large count takes constant time if this thread already has such a constant in use.
ConstantRef zeros(uint64_t count);

/// Returns a constant with these scalars, using zeros() if all are 0.
ConstantRef constantWith(std::vector<Rational> scalars);

/// Returns true if all scalars are 0. Takes constant time for a result of zeros().
bool isAllZero(const ConstantRef &constant);

/// Returns true if every scalar of a type can be 0.
bool admitsZeros(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_ZEROS_H
