//===- TermCircuits.h - Translating terms to circuits ---------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H

#include "Circuit.h"

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// A circuit number for each slot. Those of the locations are meaningless.
using CircuitState = std::vector<Circuit::Number>;

/// Translates terms to circuits in one symbolic state. Inputs and indices are constants, and a subterm is translated
/// once for each combination of those that it mentions.
class TermCircuits {
public:
  using Number = Circuit::Number;

  /// What is known about the order of the members of a `set<T, N>` (OrderMarks.h).
  enum class Order {
    Sorted,
    Any,
    Worst, ///< Like Any, but a quantifier fails if it would in some order.
  };

  TermCircuits(Circuit &owner, const StepSlots &numbers, CircuitState given, Order order)
      : state(std::move(given)), order(order), circuit(owner), slots(numbers) {}

  /// Translates a scalar, or an element of an array.
  Number of(Term term, int64_t element = 0);
  /// Translates all elements of an array, or one scalar. Creates gates only for the elements that the term may change.
  std::vector<Number> elementsOf(Term term);

  const CircuitState state;
  const Order order;
  llvm::SmallVector<Number, 4> inputs;

  /// Returns the input without those of its greatest values for which the guard is false in this state. A choice from a
  /// list then ranges up to the greatest length, and not to the capacity.
  StepInput narrowed(StepInput input, Term guard);

private:
  using UpperBoundCache = llvm::DenseMap<std::pair<Term, unsigned>, int64_t>;
  int64_t upperBoundOf(Term input, Term condition, bool truth, UpperBoundCache &done);
  uint64_t inputsIn(Term term);
  Number translate(Term term, int64_t element);
  Number select(Term array, Number index);
  Number withIndex(Term index, int64_t value, llvm::function_ref<Number()> compute);
  Number translateBinder(Term binder);
  Number endOf(const CopyParts &copy);
  Number copiedElement(const CopyParts &copy, int64_t element);
  Number translateLoop(Term loop);
  using ArrayCache = llvm::DenseMap<Term, std::vector<Number>>;
  std::vector<Number> elementsOf(Term array, ArrayCache &done);
  void updateRange(Term array, Number at, Number count, llvm::MutableArrayRef<Number> elements);
  Number minOrMax(Circuit::Cases offered, bool isMaximum);
  Number sum(llvm::MutableArrayRef<Number> parts, const Sort &sort);

  Circuit &circuit;
  const StepSlots &slots;
  /// The value of each index. For a loop or a loop-carried array, it is a position in `tables`.
  llvm::SmallDenseMap<Term, Number, 16> indices;
  std::vector<std::vector<Number>> tables;
  llvm::DenseMap<Term, uint64_t> inputMasks;
  llvm::DenseMap<std::pair<uint32_t, Number>, uint32_t> rows; ///< A trie that numbers the combinations of values.
  llvm::DenseMap<std::pair<Term, uint32_t>, Number> known;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H
