//===- Arithmetic.h - Term operators on symbolic integers -----------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H

#include "CaseSplitter.h"

#include "tenon/Support/Scalars.h"

namespace tenon {

/// Converts a number of any magnitude to a linear expression.
LinearValue linearValueOf(const Rational &number, CaseSplitter &cases);

/// The symbolic counterpart of applyScalar(), for an operator whose result is an Int or Bits. If the operation is
/// nonlinear, returns a fresh symbol and sets CaseSplitter::hasApproximated.
LinearValue applyToLinearValues(TermOp op, const Sort &result, llvm::ArrayRef<LinearValue> operands,
                                CaseSplitter &cases);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ARITHMETIC_H
