//===- SourceExpressions.h - Random expressions of a given type -----------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCEEXPRESSIONS_H
#define TENON_TEST_UNIT_REFERENCE_SOURCEEXPRESSIONS_H

#include "SourceScope.h"

namespace tenon::test::source {

/// A variable, a part of one, or a call with a result.
struct Term {
  std::string text;
  Type type;
  /// The compiler might know the value, and would then refuse a wrong index or divisor.
  bool mayFold = false;
};

/// An integer expression with bounds on its value. These keep errors rare, and the values of an `int` few.
struct Number {
  std::string text;
  int low = 0, high = 0;
  bool mayFold = true;
  /// It depends on no `int`, so that it can be a bound or the index of a label.
  bool isBounded = true;
};

/// The number, modulo the size of the interval if it could be outside of it.
std::string wrapped(const Number &number, int low, int high);

/// Writes expressions over a scope, and spends its rights. A depth limits how far operators and calls are nested.
class ExpressionWriter {
public:
  ExpressionWriter(Draft &draft, Scope &scope) : draft(draft), choices(draft.choices), scope(scope) {}

  std::string value(const Type &type, int depth = 2);
  std::string condition(int depth = 2);
  /// A condition that names a variable. In brackets or as a guard, any other would not be a test of data.
  std::string dataCondition(int depth = 2);
  /// A condition that the compiler can decide, so that it may drop code.
  std::string constantCondition();
  /// A condition to wait for, which holds more often than not.
  std::string guard();
  Number number(int depth);
  /// A number that is between the bounds, unless it is meant to fail.
  std::string numberIn(int low, int high, int depth);
  /// A number from 0 to 1 for a label, with its brackets.
  std::string labelIndex(int depth);
  /// The range from 0 to `high`, or now and then a part of it between variable bounds.
  std::string span(int high, int depth);

  bool canRead(TypeTest test) const { return !candidates(test, false).empty(); }
  bool canWrite(TypeTest test) const { return !candidates(test, true).empty(); }
  bool canCall(TypeTest test) const { return !callees(test).empty(); }
  bool canCallAny() const { return !callees(nullptr).empty(); }
  Term read(TypeTest test, int depth = 1) { return place(test, false, depth); }
  Term target(TypeTest test, int depth = 2) { return place(test, true, depth); }
  Term call(TypeTest test, int depth = 2);
  std::string anyCall() { return call(nullptr).text; }
  std::string callOf(const Callable &callee, int depth);

  /// Whether the next piece of code should be allowed to fail.
  bool takesRisk() { return scope.mayFail && choices.percent(65); }

private:
  std::vector<const Variable *> candidates(TypeTest test, bool isWritten) const;
  /// Without a test, these include the ones that have no result.
  std::vector<const Callable *> callees(TypeTest test) const;
  Term place(TypeTest test, bool isWritten, int depth);
  Term partOf(Term whole, TypeTest test, int depth);
  std::string index(const Type &array, int depth);
  /// A variable or a call, of which at least one must be possible.
  Term term(TypeTest test, int depth);
  int termWeight(TypeTest test, int depth) const { return canRead(test) || (depth > 0 && canCall(test)) ? 1 : 0; }

  Number constant();
  Number sum(int depth);
  Number aggregate(int depth);
  Number product(int depth);
  Number quotient(int depth);
  Number bitwise(int depth);
  Number scaled(int depth);
  Number otherNumber(int depth);
  Number numberNear(int low, int high, int depth);

  std::string comparison(int depth);
  std::string junction(int depth);
  std::string quantifier(int depth);
  std::string bits(const Type &type, int depth);
  std::string list(const Type &type, int depth);

  Draft &draft;
  Choices &choices;
  Scope &scope;
  int variablesRead = 0;
  /// An index within an index is a literal, which ends the recursion.
  bool isInIndex = false;
};

inline bool isAnyType(const Type &) {
  return true;
}

inline bool isNumberType(const Type &type) {
  return type.isNumber();
}

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCEEXPRESSIONS_H
