//===- StepStores.h - What a step stores ----------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_STEPSTORES_H
#define TENON_LIB_REPAIR_SELECTION_STEPSTORES_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/StateSpace.h"

#include <map>

namespace tenon {

/// One store of a value.
struct ObservedStore {
  VariableId variable = 0;
  std::string place; ///< The scalar, set or queue that is written, such as `t[0].a[1]`.
  std::string text;  ///< `t[0].a[1] = 3`, `s += 2`, or `c!1` and `c?1` for a shared channel.
};

/// Finds the stores that steps make to the variables declared in the source. If a step writes a place twice, only the
/// last value counts.
class StepStores {
public:
  /// `system` must outlive this. With `onlyChanges`, storing the current value does not count, and the evaluator must
  /// know all old values.
  StepStores(const ProgramSystem &system, bool onlyChanges);

  /// Returns the stores in the order of their places. Equal stores have the same address for as long as this object
  /// lives. The list is valid until the next call.
  llvm::ArrayRef<const ObservedStore *> of(const SystemStep &step, StepObserver::Evaluator valueOf);
  /// Returns the value of a scalar variable before a step, as if it were stored.
  const ObservedStore &currentValueOf(VariableId id, StepObserver::Evaluator valueOf);

private:
  void addUpdate(const SystemStep::Update &update, StepObserver::Evaluator valueOf);
  void addCells(const DeclaredVariable &variable, const SystemStep &step, StepObserver::Evaluator valueOf);
  void addQueues(VariableId first, const SystemStep &step, StepObserver::Evaluator valueOf);
  const ObservedStore &storeOf(VariableId id, const DataValue &value, size_t first, size_t count);
  bool mentions(Term term, VariableId id);

  const ProgramSystem &system;
  bool onlyChanges;
  DeclaredVariables declared{system};
  std::vector<Term> variables;
  llvm::DenseMap<VariableId, VariableId> channelOf; ///< Maps each variable of a shared channel to the first one.
  llvm::DenseMap<std::pair<Term, VariableId>, bool> mentioned;
  std::map<std::tuple<VariableId, size_t, llvm::SmallVector<Rational, 1>>, ObservedStore> known;
  llvm::StringMap<ObservedStore> messages;
  std::vector<const ObservedStore *> found;
};

/// Returns an observer that appends the values that each edge changes to the edge's label.
std::shared_ptr<StepObserver> makeStoreLabeler();

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_STEPSTORES_H
