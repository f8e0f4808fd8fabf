//===- tenon/Core/CompiledSteps/RowEvaluator.h - Single terms over rows ---===//
//
// The machine that runs compiled steps, for those who evaluate single terms and keep their values in rows. A certifier
// must not use it, because the searches do. It calls evaluate() of Program/Term.h instead.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H
#define TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

/// Computes what evaluate() does. Each term is compiled when it is first met. After that it takes a few nanoseconds for
/// each operator, unless it has fractions, numbers beyond 64 bits, an array as an input or an array as its value.
class RowEvaluator {
public:
  /// Rows have the RowLayout of the variables, which must outlive the evaluator.
  explicit RowEvaluator(llvm::ArrayRef<ProgramVariable> variables);
  ~RowEvaluator();

  /// Sets the values that the step receives. They must stay as they are while terms that mention them are evaluated.
  void setInputs(llvm::ArrayRef<DataValue> values);

  DataValue evaluate(Term term, ValueRow row);
  Rational scalar(Term term, ValueRow row);
  /// Gives a variable a new value in `after`, where it still has that of `row`. It takes time for the elements that the
  /// term changes. It is false if one of them has more than 64 bits.
  bool assign(VariableId variable, Term value, ValueRow row, llvm::MutableArrayRef<int64_t> after);
  /// A null condition holds.
  bool holds(Term condition, ValueRow row);

private:
  struct Machinery;

  std::optional<int64_t> quickly(Term term, ValueRow row);
  DataValue slowly(Term term, ValueRow row) const;

  std::unique_ptr<Machinery> machinery;
  llvm::ArrayRef<DataValue> inputs;
  llvm::SmallVector<int64_t, 4> inputNumbers;
  bool areInputsSmall = true; ///< Otherwise `inputNumbers` does not have them.
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_ROWEVALUATOR_H
