//===- tenon/Check/Runs/ValueNamer.h - Values with the names of their parts ===//

#ifndef TENON_CHECK_RUNS_VALUENAMER_H
#define TENON_CHECK_RUNS_VALUENAMER_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Follows the steps of a run that has programs, and sets Valuation::named. Scalars and arrays of them need no names.
/// The time for a step is linear in the variables that it sets.
class ValueNamer {
public:
  explicit ValueNamer(const Run &run);

  /// Names the values of all variables in one state.
  void nameState(llvm::MutableArrayRef<Valuation> values) const;
  /// Names what the next step reads and changes, and advances past that step.
  void nameStep(Run::Step &step);
  /// Names what a condition reads after the steps so far.
  void nameCondition(Run::Condition &condition) const;

private:
  void nameBuffers(llvm::MutableArrayRef<Valuation> values, llvm::ArrayRef<DataValue> state, bool withEmpty) const;
  std::vector<std::string> describeCells(llvm::ArrayRef<VariableElement> elements) const;

  std::shared_ptr<const ProgramSystem> programs;
  DeclaredVariables declared;
  llvm::StringMap<VariableId> ids;
  std::vector<DataValue> now;
};

/// Applies a ValueNamer to all states, steps and conditions of a run that has programs.
void nameValues(Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_VALUENAMER_H
