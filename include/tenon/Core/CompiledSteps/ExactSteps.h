//===- tenon/Core/CompiledSteps/ExactSteps.h - Single steps on rows of numbers -===//
//
// The steps of SystemRules.h for those who choose the rule and the inputs themselves, or whose data has no bounds. The
// searches use CompiledSteps.h, which is several times quicker.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H
#define TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H

#include "tenon/Core/CompiledSteps/RowEvaluator.h"
#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/Replay.h"

#include <unordered_map>

namespace tenon {

/// A number for each slot of StepSlots. Its user may append more, which steps leave as they are.
using StateRow = std::vector<int64_t>;

/// A step in which each input and each part of the message is one number.
struct FlatStep {
  uint32_t rule = 0;
  SystemStep original; ///< Its target is right only for the components in `targets`.
  Term guard = nullptr;
  std::vector<StepInput> inputs;
  std::vector<Term> message;
  /// Without an index, the value may also be a whole array.
  struct Store {
    unsigned slot, length;
    Term index, value;
  };
  std::vector<Store> stores;
  llvm::SmallVector<std::pair<uint32_t, Location>, 2> targets;
  size_t firstInput = 0;   ///< The place of the inputs in the message.
  bool fails = false;      ///< It takes a component to ERROR.
  bool usesInputs = false; ///< They do more than appear in the message.

  /// The step as stepsFrom() has it at this place.
  SystemStep at(Place place) const;
};

/// Compiles the steps of a rule when they are first needed, and takes them.
class ExactSteps {
public:
  /// With `keepsAll`, a row has a code for each fraction and each long number, and only rowOf() and follow() may make
  /// rows. Otherwise it has the numbers themselves, and the least 64-bit number is free to mark a slot that no step
  /// reads. The rules must outlive this.
  ExactSteps(const SystemRules &given, bool keepsAll);

  /// There is none if a number does not fit.
  std::optional<StateRow> rowOf(const ConcreteState &state);
  /// A marked slot gets the value nearest to zero.
  ConcreteState stateOf(llvm::ArrayRef<int64_t> row) const;
  Place placeOf(llvm::ArrayRef<int64_t> row) const { return Place(row.take_front(locationCount)); }
  ValueRow valuesIn(llvm::ArrayRef<int64_t> row) const { return row.drop_front(locationCount); }

  /// The steps of a rule whose leader is at its transition. They stay valid as long as this object lives.
  llvm::ArrayRef<FlatStep> stepsOf(uint32_t rule, const Place &place);
  /// The steps of all rules, in the order of stepsFrom(). There are none if a component is in ERROR.
  std::vector<const FlatStep *> stepsAt(const Place &place);

  /// Whether the guard of a step holds with these inputs, which are those of the step or of its original. The row and
  /// the inputs must stay as they are while the next two functions are called.
  bool isEnabled(const FlatStep &step, llvm::ArrayRef<int64_t> row, llvm::ArrayRef<DataValue> values);
  /// A scalar in the step that isEnabled() has just looked at. There is none if it does not fit.
  std::optional<int64_t> numberOf(Term term);
  /// Makes the row after that step. It is false if a number does not fit.
  bool follow(const FlatStep &step, StateRow &next);

  /// It is for other terms over valuesIn() of a row without codes.
  RowEvaluator evaluator;

private:
  /// To order large fractions takes two products, so they are hashed.
  struct HashOfNumber {
    size_t operator()(const Rational &number) const;
  };

  FlatStep flatten(uint32_t rule, SystemStep step, const Place &place) const;
  void addStores(FlatStep &flat, VariableId variable, Term value) const;
  std::optional<int64_t> codeOf(const Rational &number);
  bool isCode(int64_t number) const;
  DataValue variableIn(llvm::ArrayRef<int64_t> row, VariableId variable) const;
  DataValue valueOf(Term term);
  Rational scalarOf(Term term);
  bool store(const Rational &value, int64_t &slot);

  const SystemRules &rules;
  const ProgramSystem &system;
  const bool hasCodes;
  const size_t locationCount;
  const RowLayout layout;
  std::vector<std::map<Place, std::vector<FlatStep>>> compiled; ///< By the rule, and by SystemRule::locationsIn().
  std::unordered_map<Rational, int64_t, HashOfNumber> codes;
  std::vector<const Rational *> coded;
  llvm::ArrayRef<int64_t> present;
  bool isPresentCoded = false;
  llvm::ArrayRef<DataValue> inputs;
  std::vector<DataValue> scalars; ///< It holds the inputs if some were arrays.
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_EXACTSTEPS_H
