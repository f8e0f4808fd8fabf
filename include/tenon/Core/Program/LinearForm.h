//===- tenon/Core/Program/LinearForm.h - Sums of multiples ----------------===//

#ifndef TENON_CORE_PROGRAM_LINEARFORM_H
#define TENON_CORE_PROGRAM_LINEARFORM_H

#include "tenon/Core/Program/Term.h"

#include <map>
#include <optional>

namespace tenon {

/// `constant + sum of coefficient * term`, where the terms are numeric variables or whatever else is not linear.
struct LinearForm {
  std::map<uint32_t, std::pair<Term, Rational>> parts; ///< By the term's id; coefficients are not zero.
  Rational constant;

  void add(const LinearForm &other, const Rational &factor);
  void scale(const Rational &factor);
  bool isConstant() const { return parts.empty(); }
};

/// Converts a term of sort Int or Real to a linear form.
LinearForm linearForm(Term term);

/// `form <= 0`, or `form < 0`, or `form == 0`.
struct LinearConstraint {
  LinearForm form;
  enum class Kind { AtMost, Below, Zero } kind = Kind::AtMost;
};

/// Converts a condition that compares Ints or Reals to a linear constraint. For integers, the coefficients are integers
/// without a common factor, and the relation is never `Below`.
std::optional<LinearConstraint> linearConstraint(Term condition);

/// Converts a linear form back to a term.
Term termOf(TermContext &terms, const LinearForm &form, const Sort &sort);
/// Converts a constraint back to a term, moving negative parts to the other side of the comparison.
Term termOf(TermContext &terms, const LinearConstraint &constraint, const Sort &sort);

inline bool isZero(const Rational &number) {
  return number.numerator == 0;
}
inline Rational integral(int64_t number) {
  return Rational(llvm::DynamicAPInt(number));
}
Rational floorOf(const Rational &number);
Rational ceilingOf(const Rational &number);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_LINEARFORM_H
