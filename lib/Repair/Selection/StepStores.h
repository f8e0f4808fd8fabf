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
  std::string targetText; ///< The scalar, set or queue that is written, such as `t[0].a[1]`.
  std::string text;       ///< `t[0].a[1] = 3`, `s += 2`, or `c!1` and `c?1` for a shared channel.
};

/// Finds the stores that steps make to the variables declared in the source. If a step writes a place twice, only the
/// last value counts.
class StepStores {
public:
  /// `system` must outlive this object. With `onlyChanges`, a store that leaves the value unchanged is omitted,
  /// and the evaluator must know all old values.
  StepStores(const ProgramSystem &system, bool onlyChanges);

  /// Returns a step's stores, sorted by `targetText`. Equal stores have the same address while this object exists. The
  /// list is valid until the next call.
  llvm::ArrayRef<const ObservedStore *> storesOf(const SystemStep &step, StepObserver::Evaluator valueOf);
  /// Returns the value of a scalar variable before a step, in the form of an ObservedStore such as `n = 2`.
  const ObservedStore &currentValueOf(VariableId id, StepObserver::Evaluator valueOf);

private:
  void addUpdate(const SystemStep::Update &update, StepObserver::Evaluator valueOf);
  void addStoresToVariantData(const DeclaredVariable &variable, const SystemStep &step,
                              StepObserver::Evaluator valueOf);
  void addSharedChannelStores(VariableId first, const SystemStep &step, StepObserver::Evaluator valueOf);
  const ObservedStore &storeOf(VariableId id, const DataValue &value, size_t first, size_t count);
  bool termMentionsVariable(Term term, VariableId id);

  const ProgramSystem &system;
  bool reportsOnlyChanges;
  DeclaredVariables declaredVariables{system};
  std::vector<Term> variableTerms;
  llvm::DenseMap<VariableId, VariableId>
      channelOf; ///< Maps each program variable that encodes part of a shared channel to that channel's first variable.
  llvm::DenseMap<std::pair<Term, VariableId>, bool> termMentionCache;
  std::map<std::tuple<VariableId, size_t, llvm::SmallVector<Rational, 1>>, ObservedStore> storeCache;
  llvm::StringMap<ObservedStore> storesByText;
  std::vector<const ObservedStore *> currentStepStores;
};

/// Returns an observer that appends the values that each edge changes to the edge's label.
std::shared_ptr<StepObserver> makeStoreLabeler();

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_STEPSTORES_H
