//===- tenon/Check/Runs/ValueNamer.h - Printing values with their member names -===//

#ifndef TENON_CHECK_RUNS_VALUENAMER_H
#define TENON_CHECK_RUNS_VALUENAMER_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Replays the steps of a run that has programs, and sets Valuation::textsWithMemberNames, as in `p = {id: 1}`. Scalars
/// and arrays of scalars need no such texts. The time for a step is linear in the variables that it sets.
class ValueNamer {
public:
  explicit ValueNamer(const Run &run);

  /// Sets the texts with member names for `values`, which must hold all variables of one state.
  void describeState(llvm::MutableArrayRef<Valuation> values) const;
  /// Sets the texts with member names for the values that the run's next step reads and changes, and advances past that
  /// step.
  void describeNextStep(Run::Step &step);
  /// Sets the texts with member names for the values that a condition reads in the current state.
  void describeConditionReads(Run::Condition &condition) const;

private:
  void describeBuffers(llvm::MutableArrayRef<Valuation> values, llvm::ArrayRef<DataValue> state, bool withEmpty) const;
  std::vector<std::string> describeVariableParts(llvm::ArrayRef<VariableElement> elements) const;

  std::shared_ptr<const ProgramSystem> programs;
  DeclaredVariables declaredVariables;
  llvm::StringMap<VariableId> variableIdOfName;
  std::vector<DataValue> currentValues;
};

/// Adds the member names of records to the printed values in all states, steps and conditions of a run that has
/// programs.
void addMemberNames(Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_VALUENAMER_H
