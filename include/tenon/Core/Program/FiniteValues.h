//===- tenon/Core/Program/FiniteValues.h - Values of finite types ---------===//
//
// What it takes to enumerate states and messages. The values of all variables are one row of 64-bit numbers, in which
// an array has a number for each element. CompiledSteps/RowEvaluator.h evaluates terms over such rows.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_FINITEVALUES_H
#define TENON_CORE_PROGRAM_FINITEVALUES_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"

namespace tenon {

using ValueRow = llvm::ArrayRef<int64_t>;

/// Where the variables stand in a row.
class RowLayout {
public:
  explicit RowLayout(llvm::ArrayRef<ProgramVariable> variables);
  size_t offset(VariableId id) const { return offsets[id]; }
  size_t size(VariableId id) const { return offsets[id + 1] - offsets[id]; }
  DataValue valueOf(VariableId id, ValueRow row) const;

private:
  std::vector<Sort> sorts;
  std::vector<size_t> offsets;
};

/// The numbers that a variable (an element of it) can have: low .. high.
struct SmallDomain {
  int64_t low = 0, high = 0;
  uint64_t size() const { return static_cast<uint64_t>(high - low) + 1; }
  bool contains(const Rational &value) const {
    return value.denominator == 1 && value.numerator >= low && value.numerator <= high;
  }
};

/// Returns the domain of a variable, or nullopt if it has more than 2^16 values.
std::optional<SmallDomain> smallDomainOf(const ProgramVariable &variable);

/// How many rows of values the environment can send; 2^64 - 1 if there are more, or a number needs more than 32 bits.
uint64_t countValues(llvm::ArrayRef<StepInput> inputs);

/// Goes through these rows, the last number fastest.
void forEachValue(llvm::ArrayRef<StepInput> inputs, llvm::function_ref<void(llvm::ArrayRef<DataValue>)> visit);

/// One of these rows, whose numbers `choose` gives. A number of a type without small bounds is taken from 0..255.
/// Returns nullopt if a range needs more than 32 bits.
std::optional<std::vector<DataValue>> chooseValues(llvm::ArrayRef<StepInput> inputs,
                                                   llvm::function_ref<int64_t(SmallDomain)> choose);

/// `ch.v`, with the single values of the message one after the other; `ch.undefined`; `op.v.failed`.
LabelId valueLabel(LabelTable &labels, const ProgramAction &action, llvm::ArrayRef<DataValue> message,
                   Delivery delivery = Delivery::Complete);

/// Which variables are read before they are written, at each location.
std::vector<llvm::BitVector> liveVariables(const Program &program, size_t variableCount);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_FINITEVALUES_H
