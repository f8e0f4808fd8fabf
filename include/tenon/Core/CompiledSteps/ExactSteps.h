//===- tenon/Core/CompiledSteps/ExactSteps.h - Single steps on unpacked states -===//
//
// Executes the steps of SystemRules.h for callers that choose the rule and the inputs themselves, or whose data is
// unbounded. The searches use CompiledSteps.h, which is several times faster.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H
#define TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H

#include "tenon/Core/CompiledSteps/RowEvaluator.h"
#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/Replay.h"

#include <unordered_map>

namespace tenon {

/// An unpacked state, with a number for each slot of StepSlots. Callers may append more numbers, which steps leave
/// unchanged.
using StateRow = std::vector<int64_t>;

/// A step in which each input and each part of the message is one number.
struct FlatStep {
  uint32_t rule = 0;
  SystemStep
      sourceStep; ///< The step before flattening. Its target is valid only for the components in `targetLocations`.
  Term guard = nullptr;
  std::vector<StepInput> inputs;
  std::vector<Term> message;
  /// An assignment to `slot`, or to element `index` of the `length` slots from there. Without an index, `value` may
  /// also be a whole array.
  struct Store {
    unsigned slot, length;
    Term index, value;
  };
  std::vector<Store> stores;
  llvm::SmallVector<std::pair<uint32_t, Location>, 2> targetLocations;
  size_t firstInputInMessage = 0; ///< The index in `message` at which the inputs begin.
  bool leadsToError = false;      ///< True if the step takes a component to ERROR.
  bool usesInputs = false;        ///< True if the inputs are used outside the message too.

  /// Returns the step as stepsFrom() gives it when the components are at the locations `place`.
  SystemStep systemStepAt(Place place) const;
};

/// Compiles the steps of a rule when they are first needed, and executes them.
class ExactSteps {
public:
  /// With `keepsAll`, a row stores each fraction and each big number as an interned code, and only rowOf() and
  /// computeSuccessor() may create rows. Otherwise a row stores the numbers themselves, and callers may use INT64_MIN
  /// to mark a slot that no step reads. The rules must outlive this object.
  ExactSteps(const SystemRules &given, bool keepsAll);

  /// Converts a state to a row. Returns nullopt if a number does not fit.
  std::optional<StateRow> rowOf(const ConcreteState &state);
  /// Converts a row to a state. A slot marked with INT64_MIN gets the value nearest to zero.
  ConcreteState stateOf(llvm::ArrayRef<int64_t> row) const;
  Place placeOf(llvm::ArrayRef<int64_t> row) const { return Place(row.take_front(locationCount)); }
  ValueRow valuesIn(llvm::ArrayRef<int64_t> row) const { return row.drop_front(locationCount); }

  /// Returns the steps of a rule at `place`, where the rule's transition must be able to start. The result stays valid
  /// as long as this object.
  llvm::ArrayRef<FlatStep> stepsOf(uint32_t rule, const Place &place);
  /// Returns the steps of all rules, in the order of stepsFrom(). There are none if a component is in ERROR.
  std::vector<const FlatStep *> stepsAt(const Place &place);

  /// Returns true if the step's guard holds with these input values, which may be flattened or not. The row and the
  /// values must not change while evaluateToSlotValue() and computeSuccessor() are called.
  bool isEnabled(const FlatStep &step, llvm::ArrayRef<int64_t> row, llvm::ArrayRef<DataValue> values);
  /// Evaluates a scalar of the step last passed to isEnabled(). Returns nullopt if the value does not fit.
  std::optional<int64_t> evaluateToSlotValue(Term term);
  /// Computes the successor by the step last passed to isEnabled(). Returns false if a number does not fit.
  bool computeSuccessor(const FlatStep &step, StateRow &next);

  /// Lets callers evaluate their own terms over valuesIn() of a row, unless the row has encoded fractions or big
  /// numbers.
  RowEvaluator evaluator;

private:
  /// Large fractions are hashed, because ordering them takes two multiplications.
  struct HashOfNumber {
    size_t operator()(const Rational &number) const;
  };

  FlatStep flatten(uint32_t rule, SystemStep step, const Place &place) const;
  void addStores(FlatStep &flat, VariableId variable, Term value) const;
  std::optional<int64_t> encodeNumber(const Rational &number);
  bool isEncodedNumber(int64_t number) const;
  DataValue variableIn(llvm::ArrayRef<int64_t> row, VariableId variable) const;
  DataValue valueOf(Term term);
  Rational scalarOf(Term term);
  bool storeInSlot(const Rational &value, int64_t &slot);

  const SystemRules &rules;
  const ProgramSystem &system;
  const bool encodesLargeNumbers;
  const size_t locationCount;
  const RowLayout layout;
  /// The flattened steps, by rule and then by SystemRule::relevantLocationsIn().
  std::vector<std::map<Place, std::vector<FlatStep>>> flatStepCache;
  std::unordered_map<Rational, int64_t, HashOfNumber> codeOfNumber;
  std::vector<const Rational *> numberOfCode;
  llvm::ArrayRef<int64_t> currentRow;
  bool currentRowHasCodes = false;
  llvm::ArrayRef<DataValue> inputs;
  std::vector<DataValue> flattenedInputs; ///< The flattened inputs, if some were arrays.
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H
