//===- IntegerTranslator.h - The integers of C as mathematical ones -------===//
//
// A C integer is represented by its mathematical value, which lies in the range of its type. So sums and comparisons
// stay linear, which suits the provers far better than bit vectors. C/Read/SequentialArithmetic.h defines the
// operators.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_INTEGERTRANSLATOR_H
#define TENON_LIB_C_LOWER_INTEGERTRANSLATOR_H

#include "SlotAccessor.h"

namespace tenon::seq::lowering {

/// Returns the range of a machine integer type.
ir::Interval rangeOf(ScalarType type);

class IntegerTranslator {
public:
  IntegerTranslator(const Program &program, StepWriter &writer, const SlotAccessor &slots)
      : program(program), writer(writer), slots(slots) {}

  /// Returns the IR constant for a C constant of this type, given as its bit pattern.
  ExprRef constant(ScalarType type, int64_t bits) const;
  ExprRef readInput(InputId id, ScalarType type);
  /// Emits the assumption that a value lies in the range of its type, which the provers would not know otherwise.
  void assumeInTypeRange(const ExprRef &value, ScalarType type);
  ExprRef convert(const ExprRef &value, ScalarType from, ScalarType to);
  ExprRef complement(const ExprRef &value, ScalarType type) const;
  /// Translates a binary arithmetic, bitwise or shift operator. For a negation, pass 0 as `a`.
  ExprRef translateOperator(const Expr &node, const ExprRef &a, const ExprRef &b);

private:
  /// An expression with bounds on its value.
  struct BoundedExpr {
    ExprRef expr;
    Integer low, high;
  };

  static BoundedExpr withTypeBounds(const ExprRef &value, ScalarType type);
  static ExprRef fitsInType(const BoundedExpr &value, ScalarType type);
  ExprRef lowBitsOf(const BoundedExpr &value, unsigned width);
  ExprRef shiftRightFloor(const BoundedExpr &value, unsigned times);
  ExprRef wrapAround(BoundedExpr value, ScalarType type);
  ExprRef wrapOrCheckOverflow(const BoundedExpr &exact, ScalarType type);
  ExprRef addOrMultiply(Op op, ScalarType type, BoundedExpr a, BoundedExpr b);
  ExprRef divide(const Expr &node, const BoundedExpr &a, const BoundedExpr &b);
  ExprRef andWithConstant(const BoundedExpr &value, const Integer &bits);
  ExprRef translateBitwiseOperator(const Expr &node, const BoundedExpr &a, const BoundedExpr &b);
  ExprRef shift(const Expr &node, const BoundedExpr &a, const ExprRef &count);

  const Program &program;
  StepWriter &writer;
  const SlotAccessor &slots;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_INTEGERTRANSLATOR_H
