//===- Arithmetic.h - The operators of terms on unknown integers ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H

#include "Cases.h"

#include "tenon/Support/Scalars.h"

namespace tenon {

/// A number of any size.
Amount amountOf(const Rational &number, Cases &cases);

/// What applyScalar() gives for an operator whose result is an Int or Bits. Where that is not linear, the result is a
/// new symbol, and Cases::hasGuessed is set.
Amount applyToAmounts(TermOp op, const Sort &result, llvm::ArrayRef<Amount> operands, Cases &cases);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H
