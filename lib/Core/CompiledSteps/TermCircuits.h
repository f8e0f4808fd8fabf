//===- TermCircuits.h - Translating terms to circuits ---------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H

#include "Circuit.h"

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// A symbolic state, with a circuit number for each slot. The entries for location slots are meaningless.
using CircuitState = std::vector<Circuit::Number>;

/// Translates terms to circuits in one symbolic state. Inputs and loop indices have constant values, and a subterm is
/// translated once for each combination of values of the inputs and indices that it mentions.
class TermCircuits {
public:
  using Number = Circuit::Number;

  /// What is known about the order of the members of a `set<T, N>` (OrderMarks.h).
  enum class SetMemberOrder {
    Sorted,
    Any,
    WorstCase, ///< Any order, and a quantifier counts as failing if it would fail in some order of the members.
  };

  TermCircuits(Circuit &owner, const StepSlots &numbers, CircuitState given, SetMemberOrder order)
      : state(std::move(given)), memberOrder(order), circuit(owner), slots(numbers) {}

  /// Translates a scalar, or an element of an array.
  Number circuitOf(Term term, int64_t element = 0);
  /// Translates all elements of an array, or one scalar. Creates gates only for the elements that the term may change.
  std::vector<Number> elementsOf(Term term);

  const CircuitState state;
  const SetMemberOrder memberOrder;
  llvm::SmallVector<Number, 4> inputs;

  /// Returns the input with its upper bound lowered to what the guard allows in this state. A choice from a list then
  /// ranges up to the list's greatest length, and not to its capacity.
  StepInput tightenUpperBound(StepInput input, Term guard);

private:
  using UpperBoundCache = llvm::DenseMap<std::pair<Term, unsigned>, int64_t>;
  int64_t upperBoundOf(Term input, Term condition, bool truth, UpperBoundCache &done);
  uint64_t inputMaskOf(Term term);
  Number translate(Term term, int64_t element);
  Number select(Term array, Number index);
  Number withIndexValue(Term index, int64_t value, llvm::function_ref<Number()> compute);
  Number translateBinder(Term binder);
  Number endOfCopyRange(const CopyParts &copy);
  Number copiedElement(const CopyParts &copy, int64_t element);
  Number translateLoop(Term loop);
  using ArrayCache = llvm::DenseMap<Term, std::vector<Number>>;
  std::vector<Number> elementsOf(Term array, ArrayCache &done);
  void recomputeElementRange(Term array, Number at, Number count, llvm::MutableArrayRef<Number> elements);
  Number minOrMax(Circuit::ValueCases offered, bool isMaximum);
  Number sum(llvm::MutableArrayRef<Number> parts, const Sort &sort);

  Circuit &circuit;
  const StepSlots &slots;
  /// The value of each loop index. For an index that is an array, it is a position in `loopValueTables`.
  llvm::SmallDenseMap<Term, Number, 16> valueOfIndex;
  std::vector<std::vector<Number>> loopValueTables;
  llvm::DenseMap<Term, uint64_t> inputMasks;
  llvm::DenseMap<std::pair<uint32_t, Number>, uint32_t>
      valuationTrie; ///< A trie that numbers the combinations of input and index values, as cache keys.
  llvm::DenseMap<std::pair<Term, uint32_t>, Number> translationCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_TERMCIRCUITS_H
