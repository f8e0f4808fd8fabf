//===- ScalarTerms.h - The operators of C on terms ------------------------===//

#ifndef TENON_LIB_C_RUN_SCALARTERMS_H
#define TENON_LIB_C_RUN_SCALARTERMS_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Core/Program/Term.h"

namespace tenon::seq {

/// Terms have no signed words: signs are put on here, so that SequentialArithmetic.h says the same.
class ScalarTerms {
public:
  ScalarTerms(TermContext &context, bool math) : terms(context), isMath(math) {}

  Sort sortOf(ScalarType type) const;
  Term constant(ScalarType type, int64_t value) const;
  Term convert(Term value, ScalarType from, ScalarType to) const;
  Term negate(Term value) const;
  Term complement(Term value) const;
  Term binary(Op op, ScalarType type, Term a, Term b) const;
  /// Less … NotEqual
  Term compare(Op op, ScalarType type, Term a, Term b) const;
  /// When an operator on numbers is undefined. Negate is taken as `0 - b`.
  Term fault(const Expr &node, Term a, Term b) const;
  /// `0 <= value < limit`, for a limit that is not negative.
  Term isBelow(Term value, Term limit) const;
  /// `value` as an `int` if it is an index or a count that an object can have; otherwise one that none can.
  Term narrowed(Term value, ScalarType type) const;
  /// Of a constant; a word has a sign.
  static int64_t numberOf(Term constant);

  /// What a term of the type `int` can be, as far as its constants tell. It saves the checks on counters and positions.
  struct Range {
    int64_t least = INT32_MIN, most = INT32_MAX;
    bool isKnown() const { return least > INT32_MIN && most < INT32_MAX; }
    bool meets(Range other) const { return least <= other.most && other.least <= most; }
  };
  Range rangeOf(Term term, unsigned depth = 0) const;
  /// What an arbitrary value of the type satisfies.
  Term domain(Term value, ScalarType type) const;

  TermContext &terms;
  const bool isMath;

private:
  Term resize(Term value, ScalarType from, unsigned width) const;
  Term ordered(Term value, ScalarType type) const;
  Term less(ScalarType type, Term a, Term b) const;
  Term signedDivision(Op op, Term a, Term b) const;
  Term shiftRight(ScalarType type, Term a, Term b) const;
  Term bits(unsigned width, uint64_t value) const;
  Term isNegative(Term value) const;
  Term productOverflows(ScalarType type, Term a, Term b) const;

  mutable llvm::DenseMap<Term, Range> ranges;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_RUN_SCALARTERMS_H
