//===- StepWriter.h - Grouping statements into automaton steps ------------===//
//
// Steps are as long as possible, because the provers need an invariant for each state. A step ends at a loop head,
// before its second input, before its second access that another thread could observe, and where paths become too many.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_STEPWRITER_H
#define TENON_LIB_C_LOWER_STEPWRITER_H

#include "FixpointFacts.h"

#include "tenon/C/Lower/Translation.h"

namespace tenon::seq::lowering {

/// The unfinished steps that lead to one program point, one for each path. There are none if it is unreachable.
struct Flow {
  struct StepPath {
    uint32_t from = 0;
    std::vector<ir::StmtRef> statements = {};
  };

  /// Returns the constant value that a slot has here, or null.
  ExprRef constantIn(const Slot &slot) const;
  void join(Flow other);

  std::vector<StepPath> paths;
  llvm::DenseMap<const Slot *, ExprRef> constants{}; ///< A slot that is not listed still has its initial value.
  bool hasInput = false, hasAccess = false;
  unsigned atomicDepth = 0;    ///< The number of open atomic sections.
  bool hasMixedDepths = false; ///< True if the paths disagree on `atomicDepth`.
};

class StepWriter {
public:
  StepWriter(const TranslationOptions &options, Translation &result) : options(options), result(result) {}

  bool isReached() const { return !flow.paths.empty() && !result.obstacle; }
  /// Returns true if a thread may have been started by now.
  bool hasThreads() const { return result.units.size() > 1; }
  /// Abandons the translation because of the construct at `place`.
  void abandonTranslation(llvm::StringRef what);

  /// Begins a unit at its initial state, with the constants of the current flow.
  void beginUnit(std::string name);
  void finishUnit();

  void store(const ExprRef &target, const ExprRef &value);
  /// Returns a new variable for an intermediate result. It becomes part of the state only if another step reads it.
  ExprRef newTemporary(DataType type = {});
  /// Returns an expression that keeps the current value of `value` across later stores.
  ExprRef snapshot(const ExprRef &value);
  Value snapshot(const Value &value) { return {snapshot(value.expr), value.targets}; }
  /// Returns an equal expression that is cheap to duplicate.
  ExprRef nameIfCompound(const ExprRef &value) { return value->operands.empty() ? value : snapshot(value); }
  ExprRef receive(InputChannel intake);

  /// Makes the step go to ERROR unless the condition holds.
  void check(const ExprRef &condition);
  /// Checks a condition that only an optimistic translation relies on, and records that it did.
  void checkOptimistically(const ExprRef &condition);
  /// Checks the condition if `isRequired` or if the translation is optimistic, and then returns true. Otherwise returns
  /// the condition.
  ExprRef checkOrReturn(const ExprRef &condition, bool isRequired = false);
  /// Enables the step only if the condition holds.
  void assume(const ExprRef &condition);

  /// Continues on the paths where the condition holds, and returns the flow in which it does not.
  Flow branch(const ExprRef &condition);
  Flow takeFlow() { return std::exchange(flow, {}); }
  /// Ends the unfinished steps in a new state, continues from there, and returns that state.
  uint32_t endSteps(llvm::SMRange loop = {});
  void jumpTo(uint32_t state);
  /// Ends the thread on the paths of this flow.
  void halt(Flow ended);

  void beginAtomic();
  void endAtomic();
  /// Treats what follows as one access, however many slots it uses.
  void beginAccess() { isAccessNew = true; }
  /// Notes that the current access uses a contested slot.
  void noteConcurrentAccess();

  const TranslationOptions &options;
  Flow flow;
  uint32_t unit = 0;
  ExprRef guard = ir::truth(true); ///< Checks and assumptions count only where this holds.
  llvm::SMRange place;             ///< The innermost statement or call that the user has written.

private:
  void add(const ir::StmtRef &statement);
  std::vector<ir::State> &states() { return result.units[unit].states; }

  Translation &result;
  llvm::DenseMap<const ir::Variable *, std::shared_ptr<ir::Variable>> temporaries;
  bool isAccessNew = false;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_STEPWRITER_H
