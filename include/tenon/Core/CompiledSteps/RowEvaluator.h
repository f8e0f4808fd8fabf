//===- tenon/Core/CompiledSteps/RowEvaluator.h - Compiled evaluation of single terms -===//
//
// Exposes the machine that runs compiled steps, for callers that evaluate single terms over rows of numbers. A
// certifier must not use it, because the searches do. Certifiers call evaluate() of Program/Term.h instead.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H
#define TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

/// A faster equivalent of evaluate(). Each term is compiled on first use. After that, each operator takes a few
/// nanoseconds, unless the term has fractions, numbers beyond 64 bits, an array input or an array value.
class RowEvaluator {
public:
  /// The evaluator reads values in the RowLayout of `variables`, which must outlive it.
  explicit RowEvaluator(llvm::ArrayRef<ProgramVariable> variables);
  ~RowEvaluator();

  /// Sets the values of a step's inputs. They must not change while terms that mention them are evaluated.
  void setInputs(llvm::ArrayRef<DataValue> values);

  DataValue evaluate(Term term, ValueRow row);
  Rational evaluateScalar(Term term, ValueRow row);
  /// Assigns to a variable in `after`, where it must still have its value from `row`. The time is proportional to the
  /// changed elements. Returns false if one of them needs more than 64 bits.
  bool assign(VariableId variable, Term value, ValueRow row, llvm::MutableArrayRef<int64_t> after);
  /// Evaluates a condition. A null condition is true.
  bool holds(Term condition, ValueRow row);

private:
  struct EvaluatorState;

  std::optional<int64_t> evaluateFast(Term term, ValueRow row);
  DataValue evaluateExactly(Term term, ValueRow row) const;

  std::unique_ptr<EvaluatorState> evaluatorState;
  llvm::ArrayRef<DataValue> inputs;
  llvm::SmallVector<int64_t, 4> inputNumbers;
  bool inputsFitInt64 = true; ///< True if all inputs fit into 64 bits, so that `inputNumbers` is valid.
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H
