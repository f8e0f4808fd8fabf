//===- AtomicSteps.h - Statements as one step -----------------------------===//
//
// Statements are executed symbolically, on terms. Paths that a condition has split are merged again with conditional
// terms. So there is one step per communication, `select` branch and exit, however many `if`s there are.
//
// Under a `bound`, a value that leaves its range does not end the step, because the bound may still cut the step off.
// The step then ignores further guards, and is either cut or goes to ERROR. Only a variable that the bound reads may
// return to its range.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_STEPS_ATOMICSTEPS_H
#define TENON_LIB_LOWER_STEPS_ATOMICSTEPS_H

#include "../Components/DataTerms.h"
#include "StepPaths.h"

#include "tenon/Front/Sema/Model.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Options for lowering the steps of a component: when ranges are checked, and what else is generated.
struct StepLoweringOptions {
  RangeTests rangeTests = RangeTests::AtOnce;
  /// Under a `bound`, the variables that may leave their ranges within a step, provided that they are back in range at
  /// its end.
  llvm::BitVector mayLeaveRangeInStep = {};
  bool generatesPartialSteps = false; ///< True to also generate the partial steps that race detection needs.
  bool passesListsAsArrays = false;   ///< True if long lists in messages are passed as whole arrays (ColumnMessages.h),
                                      ///< and only components send them.
  llvm::BitVector variablesNotReadByBound = {}; ///< The variables that no bound reads, as far as is known.
  /// If set, the translation of a long step polls this function, and stops when it returns false. It then reports an
  /// error that is not meant for the user.
  llvm::function_ref<bool(llvm::SMRange statement)> shouldContinue = {};
};

/// One of the transitions that an `atomic` block is translated to.
struct AtomicStep {
  ProgramAction action;
  ir::Stmt::Kind exitKind = ir::Stmt::Kind::Block; ///< Break, Continue or Return, or Block if it runs to the end.
  const ir::Stmt *communication = nullptr;         ///< The read, write, call or plain action, if it has one.
  bool isPartialStep = false;                      ///< True for a partial step that only race detection uses.
};

/// What translateToAtomicSteps() finds out about a step's use of shared variables.
struct SharedAccessSummary {
  std::vector<SharedAccess> sharedReadsBeforeSync; ///< The shared variables that the step reads before it synchronizes,
                                                   ///< for ProgramLocation::reads.
  JointStep::Obstacle splitObstacle = JointStep::Obstacle::None; ///< Why the step could not be split at its
                                                                 ///< synchronization (ProgramAction::halves), or None.
  std::vector<VariableId> temporarilyOutOfRangeVariables =
      {}; ///< The shared variables that may leave their ranges and come back.
};

/// Returns the cause of failure for an `assert`, without the condition.
FailureCauses::Cause failureCauseOfAssertion(const ir::Stmt &assertion);

/// Executes the body of an ir::Op::Do over the variables of `outer`, which also receives any error.
BodyEvaluation evaluateStatementExpression(const ir::Expr &computation, ExprToTermTranslator &outer);

/// Returns the steps that run the pieces of a path in sequence. `variables` lists the component's own variables, the
/// shared ones that it uses, and its temporaries. Sets `problem` if the step is invalid, such as when one execution has
/// two communications or a loop has no bound.
std::vector<AtomicStep> translateToAtomicSteps(llvm::ArrayRef<StepPath::Piece> pieces, const Model &model,
                                               const ComponentModel &component,
                                               llvm::ArrayRef<ProgramVariable> variables, TermContext &terms,
                                               std::optional<Diagnostic> &problem, const StepLoweringOptions &rules,
                                               SharedAccessSummary *notes = nullptr);

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_ATOMICSTEPS_H
