//===- StepWriter.h - Grouping statements into automaton steps ------------===//
//
// A step is one transition of the generated automaton. Steps are as long as possible, because the provers need an
// invariant for each state between them. A step ends at a loop head, before its second input, before its second access
// that another thread could observe, and where it has branched into too many paths.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_STEPWRITER_H
#define TENON_LIB_C_LOWER_STEPWRITER_H

#include "FixpointFacts.h"

#include "tenon/C/Lower/Translation.h"

namespace tenon::seq::lowering {

/// The control-flow paths that reach one program point, each as an automaton step under construction. There are no
/// paths if the point is unreachable.
struct PathSet {
  struct StepPath {
    uint32_t sourceState = 0;
    std::vector<ir::StmtRef> statements = {};
  };

  /// Returns the constant value that a slot has here, or null.
  ExprRef constantValueOf(const Slot &slot) const;
  void join(PathSet other);

  std::vector<StepPath> paths;
  llvm::DenseMap<const Slot *, ExprRef>
      constants{}; ///< Null if a slot is not constant. Unlisted slots have their initial values.
  bool hasInput = false, hasConcurrentAccess = false;
  unsigned atomicDepth = 0;          ///< The number of open atomic sections.
  bool hasMixedAtomicDepths = false; ///< True if the paths disagree on `atomicDepth`.
};

class StepWriter {
public:
  StepWriter(const TranslationOptions &options, Translation &result) : options(options), result(result) {}

  bool isCurrentPointReachable() const { return !flow.paths.empty() && !result.obstacle; }
  /// Returns true if a thread may have been started by now.
  bool hasThreads() const { return result.units.size() > 1; }
  /// Abandons the translation. `what` describes the unsupported construct, which is at `currentSourceRange`.
  void abandonTranslation(llvm::StringRef what);

  /// Begins the automaton (IR unit) of a new thread, at its initial state. The constants known so far stay known.
  void beginUnit(std::string name);
  void finishUnit();

  void store(const ExprRef &target, const ExprRef &value);
  /// Returns a new variable for an intermediate result. It becomes part of the state only if another step reads it.
  ExprRef newTemporary(DataType type = {});
  /// Returns an expression that keeps the current value of `value` across later stores.
  ExprRef snapshot(const ExprRef &value);
  Value snapshot(const Value &value) { return {snapshot(value.expr), value.pointsTo}; }
  /// Stores an expression in a temporary unless it is a single variable or constant, so that the result is cheap to
  /// duplicate.
  ExprRef snapshotIfCompound(const ExprRef &value) { return value->operands.empty() ? value : snapshot(value); }
  ExprRef receiveInput(InputChannel intake);

  /// Makes the step go to ERROR unless the condition holds.
  void check(const ExprRef &condition);
  /// Emits a check of a condition that valid C may violate, but that the optimistic translation assumes. Sets
  /// Translation::usesOptimism.
  void checkOptimistically(const ExprRef &condition);
  /// If `isRequired` or the translation is optimistic, emits a check of the condition and returns the constant `true`.
  /// Otherwise returns the condition itself, and the caller must model both cases.
  ExprRef checkOrKeepCondition(const ExprRef &condition, bool isRequired = false);
  /// Enables the step only if the condition holds.
  void assume(const ExprRef &condition);

  /// Splits the current paths on a condition. Keeps the paths on which it holds, and returns the others.
  PathSet branch(const ExprRef &condition);
  PathSet takeFlow() { return std::exchange(flow, {}); }
  /// Ends all steps under construction in a new automaton state, continues from that state, and returns it.
  uint32_t endStepsInNewState(llvm::SMRange loop = {});
  void jumpTo(uint32_t state);
  /// Ends the thread on the paths of this flow.
  void haltThread(PathSet ended);

  void beginAtomic();
  void endAtomic();
  /// Begins a new memory access of the source. It counts as one access for interleaving, however many slots it uses.
  void beginAccess() { isAtStartOfAccess = true; }
  /// Records that the current access uses a slot that another thread may access concurrently. Ends the step first if it
  /// already has such an access.
  void recordConcurrentAccess();

  const TranslationOptions &options;
  PathSet flow;
  uint32_t currentUnit = 0;
  ExprRef guard = ir::boolLiteral(true); ///< The condition under which emitted checks and assumptions apply.
  llvm::SMRange currentSourceRange;      ///< The innermost statement or call that the user has written.

private:
  void appendToAllPaths(const ir::StmtRef &statement);
  std::vector<ir::State> &states() { return result.units[currentUnit].states; }

  Translation &result;
  llvm::DenseMap<const ir::Variable *, std::shared_ptr<ir::Variable>> temporaries;
  bool isAtStartOfAccess = false;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_STEPWRITER_H
