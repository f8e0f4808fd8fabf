//===- tenon/IR/Code/Zeros.h - Long constants that are all zero -----------===//
//
// An empty list has a scalar for each of its places, and the passes make many empty lists. These share their scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_ZEROS_H
#define TENON_IR_CODE_ZEROS_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// So many zeros. It takes constant time if they are many, and this thread has made as many that are still in use.
ConstantRef zeros(uint64_t count);

/// A constant with these scalars. If all are 0, it comes from zeros().
ConstantRef constantWith(std::vector<Rational> scalars);

/// Whether all scalars are 0. It takes constant time for a result of zeros().
bool isAllZero(const ConstantRef &constant);

/// Whether each scalar of a type can be 0.
bool admitsZeros(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_ZEROS_H
