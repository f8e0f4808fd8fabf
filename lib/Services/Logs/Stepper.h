//===- Stepper.h - Single steps with given values -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STEPPER_H
#define TENON_LIB_SERVICES_LOGS_STEPPER_H

#include "Rules.h"

#include "tenon/Check/Runs/ValueSampler.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon::logs {

/// A state vector, with one number for each slot of `Rules`. A log search appends further slots for its progress.
using Row = StateRow;
/// The scalar values of a message.
using ScalarValues = llvm::SmallVector<int64_t, 4>;
/// The placeholder for a value that a log omits, or for an arbitrary initial value that no step has needed yet.
constexpr int64_t Unspecified = INT64_MIN;

/// An enabled step with its message and successor state. Valid only during the callback that receives it.
struct Move {
  const FlatStep &step;
  const ScalarValues &message;
  Row &successor; ///< The successor state. Meaningless if the step fails.
};

/// Executes the steps of a rule with the values that a log gives, and enumerates the values that it omits.
class Stepper {
public:
  /// If an input has more than `maxExhaustive` possible messages, only a sample of values close to `numbers` is tried.
  Stepper(const Rules &table, llvm::ArrayRef<Rational> numbers, uint64_t maxExhaustive);

  /// Returns the initial states. There are several only if the system has `initially`, and none if it begins in ERROR
  /// or with a number that exceeds 64 bits.
  std::vector<Row> initialRows();
  /// Calls `visit` for each enabled step of the rule whose message begins with `wanted`. The rule's leading component
  /// must be at its source location, and the rule must read no `Unspecified` slot. `visit` must not call this function
  /// again.
  void forEachMove(const StepRule &rule, const Row &row, llvm::ArrayRef<int64_t> wanted,
                   llvm::function_ref<void(const Move &)> visit);
  /// Returns the values that an `Unspecified` slot can have.
  ScalarValues domainOf(unsigned slot);
  bool isInDomain(unsigned slot, int64_t value) const;
  /// Returns the first of these slots that is `Unspecified`.
  static std::optional<unsigned> firstUnspecified(const llvm::BitVector &slots, const Row &row);
  VariableId variableOfSlot(unsigned slot) const;
  ValueRow valuesIn(const Row &row) const { return steps.valuesIn(row); }
  /// Converts a row to a concrete state, in which an `Unspecified` slot gets the value nearest to zero.
  ConcreteState toConcreteState(const Row &row) const { return steps.stateOf(row); }

  const Rules &rules;
  ExactSteps steps;
  RowEvaluator &evaluator = steps.evaluator;
  /// Why some possible step was not explored, such as too many input values to try. Null if all were explored.
  const char *skippedStepReason = nullptr;

private:
  Row rowOfInitializers();
  void executeWithInputs(const FlatStep &step, const Row &row, llvm::ArrayRef<int64_t> wanted,
                         llvm::function_ref<void(const Move &)> visit);
  StepInput typeAt(unsigned slot) const;

  TermContext &terms;
  ValueSampler sampler;
  std::map<std::pair<const FlatStep *, ScalarValues>, ValueSampler::Combinations> inputChoicesCache;
  std::vector<DataValue> inputBuffer;
  ScalarValues messageBuffer;
  Row successorBuffer;
};

/// Converts scalar numbers to values with the sorts of these terms.
std::vector<DataValue> toDataValues(llvm::ArrayRef<Term> sorts, llvm::ArrayRef<int64_t> numbers);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STEPPER_H
