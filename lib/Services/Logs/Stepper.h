//===- Stepper.h - Single steps with given values -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STEPPER_H
#define TENON_LIB_SERVICES_LOGS_STEPPER_H

#include "Rules.h"

#include "tenon/Check/Runs/ValueSampler.h"
#include "tenon/Core/CompiledSteps/RowEvaluator.h"

namespace tenon::logs {

/// A number for each slot of the Rules. A search appends slots of its own.
using Row = std::vector<int64_t>;
/// The single values of a message.
using Numbers = llvm::SmallVector<int64_t, 4>;
/// A value that a log leaves out, or an arbitrary initial value that no step has needed yet.
constexpr int64_t Open = INT64_MIN;

/// A step in which each input and each part of the message is one number.
struct FlatStep {
  const StepRule *rule = nullptr;
  SystemStep original;
  Term guard = nullptr;
  std::vector<StepInput> inputs;
  std::vector<Term> message;
  struct Store {
    unsigned slot, length;
    Term index, value; ///< The index may be null.
  };
  std::vector<Store> stores;
  size_t firstInput = 0; ///< The place of the inputs in the message.
  bool fails = false, usesInputs = false;
};

/// A step that is possible. It is valid while it is visited.
struct Move {
  const FlatStep &step;
  const Numbers &message;
  Row &next; ///< It means nothing if the step fails.
};

/// Compiles the steps of a rule when they are first needed, and takes them.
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
  ValueRow valuesIn(const Row &row) const { return ValueRow(row).drop_front(rules.components.size()); }
  /// An Open slot gets the value nearest to zero.
  ConcreteState concrete(const Row &row) const;

  const Rules &rules;
  RowEvaluator evaluator;
  /// It is set when a step is left out, and then says why.
  const char *omission = nullptr;

private:
  Row rowOfInitializers();
  llvm::ArrayRef<FlatStep> stepsOf(const StepRule &rule, const Row &row);
  FlatStep flatten(const StepRule &rule, SystemStep step) const;
  void addStores(FlatStep &flat, VariableId variable, Term value) const;
  void tryInputs(const FlatStep &step, const Row &row, llvm::ArrayRef<int64_t> wanted,
                 llvm::function_ref<void(const Move &)> visit);
  bool compute(Term term, const Row &row, int64_t &number);
  StepInput typeAt(unsigned slot) const;

  TermContext &terms;
  ValueSampler sampler;
  std::vector<std::map<Place, std::vector<FlatStep>>> compiled; ///< By the rule, and the locations of its partners.
  std::map<std::pair<const FlatStep *, Numbers>, ValueSampler::Choices> openInputs;
  std::vector<DataValue> inputs;
  Numbers message;
  Row next;
};

/// The values of terms with these sorts, from their single numbers.
std::vector<DataValue> valuesOf(llvm::ArrayRef<Term> sorts, llvm::ArrayRef<int64_t> numbers);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STEPPER_H
