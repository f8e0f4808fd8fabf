//===- Integers.h - The integers of C as mathematical ones ----------------===//
//
// A C integer is represented by its mathematical value, which lies in the range of its type. So sums and comparisons
// stay linear, which suits the provers far better than bit vectors. C/Read/SequentialArithmetic.h defines the
// operators.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_INTEGERS_H
#define TENON_LIB_C_LOWER_INTEGERS_H

#include "Slots.h"

namespace tenon::seq::lowering {

/// Returns the range of a machine integer type.
ir::Interval rangeOf(ScalarType type);

class Integers {
public:
  Integers(const Program &program, StepWriter &writer, const Slots &slots)
      : program(program), writer(writer), slots(slots) {}

  /// Returns the IR constant for a C constant of this type, given as its bit pattern.
  ExprRef constant(ScalarType type, int64_t bits) const;
  ExprRef input(InputId id, ScalarType type);
  /// Emits the assumption that a value lies in the range of its type, which the provers would not know otherwise.
  void assumeWithin(const ExprRef &value, ScalarType type);
  ExprRef convert(const ExprRef &value, ScalarType from, ScalarType to);
  ExprRef complement(const ExprRef &value, ScalarType type) const;
  /// Translates a binary arithmetic, bitwise or shift operator. For a negation, pass 0 as `a`.
  ExprRef apply(const Expr &node, const ExprRef &a, const ExprRef &b);

private:
  /// An expression with bounds on its value.
  struct Bounded {
    ExprRef expr;
    Integer low, high;
  };

  static Bounded within(const ExprRef &value, ScalarType type);
  static ExprRef fits(const Bounded &value, ScalarType type);
  ExprRef modulo(const Bounded &value, unsigned width);
  ExprRef shiftRightFloor(const Bounded &value, unsigned times);
  ExprRef wrap(Bounded value, ScalarType type);
  ExprRef resultOf(const Bounded &exact, ScalarType type);
  ExprRef addOrMultiply(Op op, ScalarType type, Bounded a, Bounded b);
  ExprRef divide(const Expr &node, const Bounded &a, const Bounded &b);
  ExprRef mask(const Bounded &value, const Integer &bits);
  ExprRef combineBits(const Expr &node, const Bounded &a, const Bounded &b);
  ExprRef shift(const Expr &node, const Bounded &a, const ExprRef &count);

  const Program &program;
  StepWriter &writer;
  const Slots &slots;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_INTEGERS_H
