//===- StepStores.h - What a step stores ----------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_STEPSTORES_H
#define TENON_LIB_REPAIR_SELECTION_STEPSTORES_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/StateSpace.h"

#include <map>

namespace tenon {

/// One value that is stored.
struct SeenStore {
  VariableId variable = 0;
  std::string place; ///< This is the single value, the set or the queue that is written: `t[0].a[1]`.
  std::string text;  ///< `t[0].a[1] = 3`, `s += 2`, or `c!1` and `c?1` for a shared channel.
};

/// Finds the stores of steps to the variables that the source declares. A step that writes a place twice has only the
/// last value.
class StepStores {
public:
  /// The system must outlive this. With `onlyChanges`, a store of the value that is there already does not count, and
  /// the evaluator has to know all old values.
  StepStores(const ProgramSystem &system, bool onlyChanges);

  /// Returns the stores in the order of their places. Equal stores have the same address for as long as this object
  /// lives. The list is valid until the next call.
  llvm::ArrayRef<const SeenStore *> of(const SystemStep &step, StepObserver::Evaluator valueOf);
  /// Returns the value of a scalar variable before a step, as if it were stored.
  const SeenStore &presentValueOf(VariableId id, StepObserver::Evaluator valueOf);

private:
  void addUpdate(const SystemStep::Update &update, StepObserver::Evaluator valueOf);
  void addCells(const DeclaredVariable &variable, const SystemStep &step, StepObserver::Evaluator valueOf);
  void addQueues(VariableId first, const SystemStep &step, StepObserver::Evaluator valueOf);
  const SeenStore &storeOf(VariableId id, const DataValue &value, size_t first, size_t count);
  bool mentions(Term term, VariableId id);

  const ProgramSystem &system;
  bool onlyChanges;
  DeclaredVariables declared{system};
  std::vector<Term> variables;
  llvm::DenseMap<VariableId, VariableId> channelOf; ///< The first variable of the shared channel that has this one.
  llvm::DenseMap<std::pair<Term, VariableId>, bool> mentioned;
  std::map<std::tuple<VariableId, size_t, llvm::SmallVector<Rational, 1>>, SeenStore> known;
  llvm::StringMap<SeenStore> messages;
  std::vector<const SeenStore *> found;
};

/// Returns an observer that adds to the label of each edge the values that it changes.
std::shared_ptr<StepObserver> makeChangeNamer();

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_STEPSTORES_H
