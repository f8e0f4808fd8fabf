//===- tenon/Core/Program/TermInterpreter.h - Values of terms with binders -===//

#ifndef TENON_CORE_PROGRAM_TERMINTERPRETER_H
#define TENON_CORE_PROGRAM_TERMINTERPRETER_H

#include "tenon/Core/Program/Term.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"

#include <unordered_map>

namespace tenon {

/// Evaluates terms in one state, as far as their values need it. A subterm is computed once for each combination of
/// values of the indices around it, up to the innermost one that it mentions. It recurses as deep as the term is.
class TermInterpreter {
public:
  /// All binders together may take `maxRounds` values. `valueOf` must outlive the interpreter.
  explicit TermInterpreter(llvm::function_ref<DataValue(VariableId)> valueOf, uint64_t maxRounds = UINT64_MAX)
      : valueOfVariable(valueOf), roundsLeft(maxRounds) {}

  DataValue valueOf(Term term);
  /// The value of a term that is no array.
  Rational numberOf(Term term);
  bool holds(Term condition) { return isTrue(numberOf(condition)); }

  /// Gives the index each of its values from `low` up to `high`, for as long as `visit` returns true.
  void forEach(Term index, Integer low, Integer high, llvm::function_ref<bool()> visit);

  /// Whether the rounds have run out, or a number was not isComputable(). No value means anything then.
  bool hasGivenUp() const { return isLost; }

private:
  struct Scope {
    Term index = nullptr;
    llvm::DenseMap<Term, Rational> known{};
    DataValue array = {}; ///< The value of an index that is an array.
    llvm::DenseMap<Term, std::vector<DataValue>> results = decltype(results)(); ///< Those of each loop.
  };

  Scope &scopeOf(Term term);
  Rational compute(Term term);
  std::vector<DataValue> runLoop(Term loop);
  const DataValue &resultOf(Term result);
  Rational runBinder(Term binder);
  Rational elementOf(Term array, const Integer &position);

  llvm::function_ref<DataValue(VariableId)> valueOfVariable;
  std::vector<Scope> scopes{Scope()};
  std::unordered_map<Term, DataValue> arrays; ///< Those that need no interpreter.
  uint64_t roundsLeft;
  bool isLost = false;
};

/// How many different subterms these terms have together.
size_t countSubterms(llvm::ArrayRef<Term> terms);

/// Whether it could take very long, or be impossible, to compute all subterms from the leaves upwards.
inline bool needsInterpreter(Term term) {
  return term->hasBinders() || term->hasWideArithmetic() || !term->freeIndices().empty();
}

} // namespace tenon

#endif // TENON_CORE_PROGRAM_TERMINTERPRETER_H
