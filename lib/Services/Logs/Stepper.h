//===- Stepper.h - Single steps with given values -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STEPPER_H
#define TENON_LIB_SERVICES_LOGS_STEPPER_H

#include "Rules.h"

#include "tenon/Check/Runs/ValueSampler.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon::logs {

/// A number for each slot of the Rules. A search appends slots of its own.
using Row = StateRow;
/// The single values of a message.
using Numbers = llvm::SmallVector<int64_t, 4>;
/// A value that a log leaves out, or an arbitrary initial value that no step has needed yet.
constexpr int64_t Open = INT64_MIN;

/// A step that is possible. It is valid while it is visited.
struct Move {
  const FlatStep &step;
  const Numbers &message;
  Row &next; ///< It means nothing if the step fails.
};

/// Takes the steps of a rule with the values that a log gives, and tries those that it leaves out.
class Stepper {
public:
  /// Where the environment has more than `maxWhole` messages, only values near the `numbers` are tried.
  Stepper(const Rules &table, llvm::ArrayRef<Rational> numbers, uint64_t maxWhole);

  /// There are several only if the system has `initially`, and none if it begins in ERROR or with too long a number.
  std::vector<Row> initialRows();
  /// Visits the steps of a rule whose messages fit `wanted`, which may be too short. The leader must be at the rule,
  /// which must read no Open slot. `visit` must not take steps.
  void take(const StepRule &rule, const Row &row, llvm::ArrayRef<int64_t> wanted,
            llvm::function_ref<void(const Move &)> visit);
  /// The values that an Open slot can have.
  Numbers choicesAt(unsigned slot);
  bool admits(unsigned slot, int64_t value) const;
  /// The first of these slots that is Open.
  static std::optional<unsigned> firstOpen(const llvm::BitVector &slots, const Row &row);
  VariableId variableAt(unsigned slot) const;
  ValueRow valuesIn(const Row &row) const { return steps.valuesIn(row); }
  /// An Open slot gets the value nearest to zero.
  ConcreteState concrete(const Row &row) const { return steps.stateOf(row); }

  const Rules &rules;
  ExactSteps steps;
  RowEvaluator &evaluator = steps.evaluator;
  /// It is set when a step is left out, and then says why.
  const char *omission = nullptr;

private:
  Row rowOfInitializers();
  void tryInputs(const FlatStep &step, const Row &row, llvm::ArrayRef<int64_t> wanted,
                 llvm::function_ref<void(const Move &)> visit);
  StepInput typeAt(unsigned slot) const;

  TermContext &terms;
  ValueSampler sampler;
  std::map<std::pair<const FlatStep *, Numbers>, ValueSampler::Choices> openInputs;
  std::vector<DataValue> inputs;
  Numbers message;
  Row next;
};

/// The values of terms with these sorts, from their single numbers.
std::vector<DataValue> valuesOf(llvm::ArrayRef<Term> sorts, llvm::ArrayRef<int64_t> numbers);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STEPPER_H
