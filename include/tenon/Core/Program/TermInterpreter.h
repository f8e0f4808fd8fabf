//===- tenon/Core/Program/TermInterpreter.h - Values of terms with binders -===//

#ifndef TENON_CORE_PROGRAM_TERMINTERPRETER_H
#define TENON_CORE_PROGRAM_TERMINTERPRETER_H

#include "tenon/Core/Program/Term.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"

#include <unordered_map>

namespace tenon {

/// Evaluates terms lazily in one state. Inside nested binders, a subterm's value is cached in the innermost binder
/// whose index it mentions, so loop-invariant subterms are computed only once. The recursion is as deep as the term.
class TermInterpreter {
public:
  /// `maxIterations` limits the iterations of all binders and loops together. `valueOf` must outlive the interpreter.
  explicit TermInterpreter(llvm::function_ref<DataValue(VariableId)> valueOf, uint64_t maxIterations = UINT64_MAX)
      : valueOfVariable(valueOf), iterationsLeft(maxIterations) {}

  DataValue valueOf(Term term);
  /// Returns the value of a term that is not an array.
  Rational numberOf(Term term);
  bool holds(Term condition) { return isTrue(numberOf(condition)); }

  /// Gives the index each of its values from `low` up to `high`, for as long as `visit` returns true.
  void forEach(Term index, Integer low, Integer high, llvm::function_ref<bool()> visit);
  /// Like forEach(), for the index and the bounds of a binder. A decision number takes only the values that its
  /// successors reach (DecisionNumbers.h).
  void forEachIndexOf(Term binder, llvm::function_ref<bool()> visit);

  /// Returns true if the iterations have run out, or a number was not isComputable(). All values are then meaningless.
  bool hasGivenUp() const { return gaveUp; }

private:
  struct Scope {
    Term index = nullptr;
    llvm::DenseMap<Term, Rational> cachedValues{};
    DataValue indexArrayValue = {}; ///< The current value of `index`, if it is a loop-carried array.
    llvm::DenseMap<Term, std::vector<DataValue>> cachedLoopResults =
        decltype(cachedLoopResults)(); ///< The results of each loop.
  };

  Scope &scopeOf(Term term);
  Rational compute(Term term);
  std::vector<DataValue> runLoop(Term loop);
  const DataValue &resultOf(Term result);
  Rational runBinder(Term binder);
  Rational elementOf(Term array, const Integer &position);

  llvm::function_ref<DataValue(VariableId)> valueOfVariable;
  std::vector<Scope> scopes{Scope()};
  std::unordered_map<Term, DataValue>
      arrayValueCache; ///< Caches the array terms that evaluate() can compute directly (see needsInterpreter()).
  uint64_t iterationsLeft;
  bool gaveUp = false;
};

/// Returns the number of distinct subterms of these terms together.
size_t countSubterms(llvm::ArrayRef<Term> terms);

/// Returns true if evaluating all subterms bottom-up could take very long, or be impossible.
inline bool needsInterpreter(Term term) {
  return term->hasBinders() || term->hasWideArithmetic() || !term->freeIndices().empty();
}

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERMINTERPRETER_H
