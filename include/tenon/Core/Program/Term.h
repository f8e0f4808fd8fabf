//===- tenon/Core/Program/Term.h - Expressions over the variables of programs -===//
//
// Terms are hash-consed in a TermContext: equal terms are the same pointer, so that comparing is cheap and
// graphs with sharing stay small. The constructors fold constants and apply identities that hold for all values
// (`x && true`), so that a term is simple when it is made; nothing else changes what was written.
//
// Meaning: Int and Real are mathematical. `/` and `%` truncate, as in C; with divisor zero the value is that of
// `totalDivision` (0 and the dividend), and it is the step that must exclude it. Bits(N) are unsigned and
// wrap around.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_TERM_H
#define TENON_CORE_PROGRAM_TERM_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace tenon {

/// Position of a variable in the table of its Program or ProgramSystem.
using VariableId = uint32_t;

/// A value of a sort: one number, or one for each element of an array.
struct DataValue {
  Sort sort;
  std::vector<Rational> elements; ///< Exactly one unless sort is an Array.

  const Rational &scalar() const { return elements.front(); }
  friend bool operator==(const DataValue &, const DataValue &) = default;
};

class TermContext;

/// One term. Only a TermContext makes them; `Term` is the handle that everybody passes around.
class TermNode {
public:
  TermOp op() const { return operation; }
  const Sort &sort() const { return resultSort; }
  llvm::ArrayRef<const TermNode *> operands() const { return {children, childCount}; }
  const TermNode *operand(unsigned i) const { return operands()[i]; }
  VariableId variable() const { return variableId; }          ///< Variable
  const Rational &constant() const { return *constantValue; } ///< Constant
  uint32_t id() const { return number; } ///< Creation order in the context: deterministic, unlike addresses.

private:
  friend class TermContext;
  TermOp operation = TermOp::Constant;
  Sort resultSort;
  const TermNode *const *children = nullptr;
  uint32_t childCount = 0;
  VariableId variableId = 0;
  const Rational *constantValue = nullptr;
  uint32_t number = 0;
};
using Term = const TermNode *;

inline bool isConstant(Term term) {
  return term->op() == TermOp::Constant;
}

/// Owns terms. Not safe for use by several threads at once.
class TermContext {
public:
  TermContext();
  /// A context that has the first `count` terms of another, and goes its own way from there, so that each can be used
  /// by a thread. The other one must not be in use during this call, which takes O(its terms).
  TermContext(std::shared_ptr<const TermContext> origin, size_t count);
  ~TermContext();
  TermContext(const TermContext &) = delete;
  TermContext &operator=(const TermContext &) = delete;

  size_t size() const;

  Term boolean(bool value);
  Term number(const Sort &sort, Rational value); ///< Reduced modulo 2^width for Bits.
  Term integer(int64_t value);
  Term variable(VariableId id, const Sort &sort);
  /// Folds and flattens; asserts that sorts fit.
  Term make(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result);

  Term notOf(Term a);
  Term andOf(llvm::ArrayRef<Term> terms); ///< true if empty
  Term orOf(llvm::ArrayRef<Term> terms);  ///< false if empty
  Term implies(Term a, Term b);
  Term equal(Term a, Term b);
  Term notEqual(Term a, Term b) { return notOf(equal(a, b)); }
  Term less(Term a, Term b);
  Term lessEqual(Term a, Term b);
  Term add(Term a, Term b);
  Term subtract(Term a, Term b);
  Term multiply(Term a, Term b);
  Term ifThenElse(Term condition, Term a, Term b);
  Term select(Term array, Term index);
  Term store(Term array, Term index, Term value);
  Term fill(Term element, uint64_t length);

  /// `term` with each variable replaced by what `replacement` says (null: unchanged). Linear in the number of
  /// different subterms.
  Term substitute(Term term, llvm::function_ref<Term(VariableId)> replacement);

private:
  class Storage;
  Term junction(TermOp op, llvm::ArrayRef<Term> terms);
  Term sumOf(llvm::ArrayRef<Term> terms, const Sort &sort);
  Term simplerArithmetic(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result);

  std::unique_ptr<Storage> storage;
};

/// The value of a term; all variables must have one. Knows nothing of solvers.
DataValue evaluate(Term term, llvm::function_ref<DataValue(VariableId)> valueOf);

/// The different subterms of a term, operands before what they are operands of.
std::vector<Term> subtermsOf(Term term);

/// Ids of the variables in `term`, sorted.
std::vector<VariableId> variablesOf(Term term);

/// The variables themselves, in the order in which they were made.
std::vector<Term> variableTermsOf(Term term);

/// Prints a term as source with the fewest parentheses. The text reads back as the same term.
std::string printTerm(Term term, llvm::function_ref<std::string(VariableId)> nameOf);

/// As source: `7`, `-3`, `0.5`, `1.0/3`, `true`, `{1, 2, 3}`.
std::string printValue(const DataValue &value);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERM_H
