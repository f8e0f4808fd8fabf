//===- tenon/Core/Program/Term.h - Expressions over the variables of programs -===//
//
// Terms are hash-consed in a TermContext: equal terms are the same pointer, so that comparing is cheap and
// graphs with sharing stay small. The constructors fold constants and apply identities that hold for all values
// (`x && true`), so that a term is simple when it is made; nothing else changes what was written.
//
// Meaning: Int and Real are mathematical. `/` and `%` truncate, as in C; with divisor zero the value is that of
// total division (0 and the dividend), and it is the step that must exclude it. Bits(N) are unsigned and
// wrap around.
//
// A binder is a loop within a term. Its first operand is its index, which it hides from any binder further out. No
// function here lets a binder capture an index that was free. A Loop has several indices, and its rounds depend on each
// other. Binders, loops and copies of elements keep terms short however long their arrays are. Expansion.h writes all
// three out.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_TERM_H
#define TENON_CORE_PROGRAM_TERM_H

#include "tenon/Core/Program/Elements.h"
#include "tenon/Support/Scalars.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace tenon {

/// Position of a variable in the table of its Program or ProgramSystem.
using VariableId = uint32_t;

/// A value of a sort: one number, or one for each element of an array.
struct DataValue {
  Sort sort;
  Elements elements; ///< Exactly one unless sort is an Array.

  const Rational &scalar() const { return elements.front(); }
  friend bool operator==(const DataValue &, const DataValue &) = default;
};

/// What the types guarantee of an index. It takes no values beyond these, whatever its binder says.
struct IndexRange {
  std::optional<llvm::DynamicAPInt> least, most;
  friend bool operator==(const IndexRange &, const IndexRange &) = default;
};

class TermContext;

/// One term. Only a TermContext makes them; `Term` is the handle that everybody passes around.
class TermNode {
public:
  TermOp op() const { return operation; }
  const Sort &sort() const { return resultSort; }
  llvm::ArrayRef<const TermNode *> operands() const { return {children, childCount}; }
  const TermNode *operand(unsigned i) const { return operands()[i]; }
  VariableId variable() const { return variableId; }          ///< Variable; the id of an Index
  const Rational &constant() const { return *constantValue; } ///< Constant
  uint32_t id() const { return number; } ///< Creation order in the context: deterministic, unlike addresses.
  const IndexRange &range() const { return *indexRange; } ///< Index

  /// The indices that occur in it outside of their binders.
  llvm::ArrayRef<const TermNode *> freeIndices() const { return {indices, indexCount}; }
  bool mentionsIndex(const TermNode *index) const { return llvm::is_contained(freeIndices(), index); }
  bool hasVariables() const { return holdsVariables; }
  /// Whether it has a binder, a Loop or a Copy.
  bool hasBinders() const { return holdsBinders; }
  /// Whether it has a power, an operator on the bits of an Int, or a shift by another sort. Solvers have none of these.
  bool hasWideArithmetic() const { return holdsWideArithmetic; }

private:
  friend class TermContext;
  TermOp operation = TermOp::Constant;
  bool holdsVariables = false, holdsBinders = false, holdsWideArithmetic = false;
  Sort resultSort;
  const TermNode *const *children = nullptr;
  uint32_t childCount = 0;
  VariableId variableId = 0;
  const Rational *constantValue = nullptr;
  const IndexRange *indexRange = nullptr;
  const TermNode *const *indices = nullptr;
  uint32_t indexCount = 0;
  uint32_t number = 0;
};
using Term = const TermNode *;

inline bool isConstant(Term term) {
  return term->op() == TermOp::Constant;
}

inline bool isBinder(TermOp op) {
  return op >= TermOp::Exists && op <= TermOp::Tabulate;
}

/// Whether a term is a binder or a loop that gives this index its values in the operand at this position.
bool bindsIndex(Term term, size_t position, Term index);

/// The operands of a binder other than Tabulate, by their names.
struct BinderParts {
  explicit BinderParts(Term binder)
      : index(binder->operand(0)), low(binder->operand(1)), high(binder->operand(2)), filter(binder->operand(3)),
        body(binder->operand(4)), otherwise(binder->op() == TermOp::First ? binder->operand(5) : nullptr) {}
  Term index, low, high, filter, body, otherwise;
};

/// The operands of a Copy, by their names.
struct CopyParts {
  explicit CopyParts(Term copy)
      : array(copy->operand(0)), at(copy->operand(1)), count(copy->operand(2)), source(copy->operand(3)),
        shift(copy->operand(4)) {}
  Term array, at, count, source, shift;
};

/// A value that a loop carries from round to round. Its index stands for it in the test and in each `next`.
struct CarriedValue {
  Term index, first, next;
};

/// The operands of a Loop, by their names.
struct LoopParts {
  explicit LoopParts(Term loop);
  int64_t rounds;
  Term test;
  llvm::SmallVector<CarriedValue, 8> values;
};

/// The value of its loop that a Result is about, and the position of that among all.
CarriedValue carriedBy(Term result);
size_t positionOfResult(Term result);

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
  /// The array in which each of the `count` positions from `at` on has the element that lies `shift` further in
  /// `source`. The two may differ in length. Positions outside of the array are left out.
  Term copy(Term array, Term at, Term count, Term source, Term shift);

  /// An Int for a binder or a StepChoice. It is no variable. Two are the same if all three arguments are.
  Term index(uint32_t id, std::optional<llvm::DynamicAPInt> least, std::optional<llvm::DynamicAPInt> most);
  /// The same for a loop, with any sort. The range is that of a number, or of the elements of an array.
  Term index(uint32_t id, const Sort &sort, const IndexRange &range);
  /// Exists, Sum, Minimum, Maximum or First of `body`, over the values from `low` up to `high` for which `filter`
  /// holds. Only First has `otherwise`, which is its value if there are none.
  Term bind(TermOp op, Term index, Term low, Term high, Term filter, Term body, Term otherwise = nullptr);
  /// The array that has `element` for each value of the index from 0 to `length` - 1.
  Term tabulate(Term index, uint64_t length, Term element);
  /// What the values come to if all of them take their `next` at once for as long as the test holds, but at most for so
  /// many rounds. No value may leave the range of its index. There is a result for each value, in their order.
  std::vector<Term> loop(int64_t rounds, Term test, llvm::ArrayRef<CarriedValue> values);
  /// `term` with `value` wherever the index is free. The time is linear in the subterms that mention the index.
  Term instantiate(Term term, Term index, Term value);
  /// The same for several terms and several indices at once.
  void instantiate(llvm::MutableArrayRef<Term> terms, llvm::ArrayRef<Term> indices, llvm::ArrayRef<Term> values);

  /// `term` with each variable replaced by what `replacement` says (null: unchanged). Linear in the number of
  /// different subterms.
  Term substitute(Term term, llvm::function_ref<Term(VariableId)> replacement);

private:
  class Storage;
  Term junction(TermOp op, llvm::ArrayRef<Term> terms);
  Term sumOf(llvm::ArrayRef<Term> terms, const Sort &sort);
  Term simplerArithmetic(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result);

  class Instantiation;
  Term unfolded(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result);
  Term withIndicesOtherThan(Term binder, llvm::ArrayRef<Term> taken);
  Term resultOf(Term loop, Term position);

  std::unique_ptr<Storage> storage;
};

/// The value of a term; all variables must have one, and no index may be free. Knows nothing of solvers.
DataValue evaluate(Term term, llvm::function_ref<DataValue(VariableId)> valueOf);

/// The different subterms of a term, operands before what they are operands of.
std::vector<Term> subtermsOf(Term term);

/// Ids of the variables in `term`, sorted.
std::vector<VariableId> variablesOf(Term term);

/// The variables themselves, in the order in which they were made.
std::vector<Term> variableTermsOf(Term term);

/// Prints a term as source with the fewest parentheses. Without binders, the text reads back as the same term.
std::string printTerm(Term term, llvm::function_ref<std::string(VariableId)> nameOf);

/// As source: `7`, `-3`, `0.5`, `1.0/3`, `true`, `{1, 2, 3}`.
std::string printValue(const DataValue &value);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERM_H
