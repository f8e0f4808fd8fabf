//===- AtomicSteps.h - Statements as one step -----------------------------===//
//
// Statements are run on terms instead of values. Ways that a condition has parted are joined again by conditional
// terms, so there is one step for each communication, branch of a `select` and exit, however many `if`s there are.
//
// Under a bound, a value that leaves its range does not end the step, because the bound may still cut it. The step
// then waits for no condition, and is either cut or an ERROR. Only a variable that the bound reads may also come
// back into its range.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_ATOMICSTEPS_H
#define TENON_LIB_LOWER_ATOMICSTEPS_H

#include "DataTerms.h"
#include "StepPaths.h"

#include "tenon/Front/Sema/Model.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// When the steps of a component test ranges, and what is made beside them.
struct StepRules {
  RangeTests tests = RangeTests::AtOnce;
  /// Under a bound, these variables may leave their ranges within a step, as long as they come back.
  llvm::BitVector elastic = {};
  bool makesAttempts = false;          ///< As in ProgramOptions.
  bool inColumns = false;              ///< Long lists pass in columns, and come only from components.
  llvm::BitVector ignoredByBound = {}; ///< These variables are known to be read by no bound.
  /// If it is set, a long step asks it now and then. A step that it stops has a problem, which is not for the user.
  llvm::function_ref<bool(llvm::SMRange statement)> mayGoOn = {};
};

/// One transition of those that an `atomic` block stands for.
struct AtomicStep {
  ProgramAction action;
  ir::Stmt::Kind exit = ir::Stmt::Kind::Block; ///< Break, Continue or Return; Block where it gets to its end.
  const ir::Stmt *communication = nullptr;     ///< The read, write, call or plain action, if it has one.
  bool isAttempt = false;                      ///< As in ProgramTransition.
};

/// What atomicSteps() finds out beside the steps.
struct StepNotes {
  std::vector<PlaceAccess> reads;                           ///< They belong into ProgramLocation::reads.
  JointStep::Obstacle obstacle = JointStep::Obstacle::None; ///< It is None if the steps have their halves.
  std::vector<VariableId> returning = {};                   ///< As in JointStep.
};

/// How an `assert` fails, without the condition.
FailureCauses::Cause causeOf(const ir::Stmt &assertion);

/// Runs the body of an ir::Op::Do among the variables of `outer`, which also gets the problem if there is one.
ComputedBody computeBody(const ir::Expr &computation, DataTerms &outer);

/// The steps that run the pieces of a path one after the other. `variables` are those of the component, followed by the
/// shared ones that it uses and its temporaries. It sets `problem` if a way has two communications, or one and a shared
/// variable, or if a loop has no bound.
std::vector<AtomicStep> atomicSteps(llvm::ArrayRef<StepPath::Piece> pieces, const Model &model,
                                    const ComponentModel &component, llvm::ArrayRef<ProgramVariable> variables,
                                    TermContext &terms, std::optional<Diagnostic> &problem, const StepRules &rules,
                                    StepNotes *notes = nullptr);

} // namespace tenon

#endif // TENON_LIB_LOWER_ATOMICSTEPS_H
