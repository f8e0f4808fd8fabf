//===- StepTransitions.h - The transitions of one step --------------------===//

#ifndef TENON_LIB_LOWER_STEPS_STEPTRANSITIONS_H
#define TENON_LIB_LOWER_STEPS_STEPTRANSITIONS_H

#include "AtomicSteps.h"
#include "StepPaths.h"

namespace tenon {

/// Turns paths into transitions, whose targets are still control points. A path with one plain action becomes a basic
/// read, write, assignment, constraint or event. Any other is executed symbolically, like an `atomic` block.
class StepTransitions {
public:
  /// `variables` are those of the component's program, and outlive this. `problem` gets the error of an invalid step.
  StepTransitions(const ComponentModel &component, const Model &model, llvm::ArrayRef<ProgramVariable> variables,
                  TermContext &terms, std::optional<Diagnostic> &problem);

  std::vector<ProgramTransition> transitionsOf(const StepPath &path);
  /// Returns whether an action can exit by `return`, and whether it can exit otherwise.
  std::pair<bool, bool> exitKinds(const ir::Stmt &action);

  StepLoweringOptions loweringOptions;
  std::vector<SharedAccess>
      sharedReadsBeforeSync; ///< The shared variables that the steps read before they synchronize, for
                             ///< ProgramLocation::reads. transitionsOf() collects them.
  std::vector<JointStep>
      jointSteps; ///< The shared-variable uses of each synchronizing step, which transitionsOf() collects.

private:
  bool isBasicAction(const ControlEdge &edge) const;
  std::vector<ProgramTransition> basicTransitionsOf(const ControlEdge &edge);
  std::vector<ProgramTransition> compoundTransitionsOf(const StepPath &path);
  ProgramTransition testTransitionOf(const ControlEdge &edge);
  ProgramTransition readTransitionOf(const ir::Stmt &source);
  ProgramTransition writeTransitionOf(const ir::Stmt &source);
  ProgramTransition assignTransitionOf(const ir::Stmt &source);
  DefinedTerm indexOfStoreTarget(const ir::Expr &target);
  void setDefinedCondition(ProgramAction &action, llvm::ArrayRef<Term> conditions);

  const ComponentModel &component;
  const Model &model;
  llvm::ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  std::optional<Diagnostic> &stepError;
  ExprToTermTranslator translator;
  std::vector<ProgramVariable> variablesWithTemporaries;
  llvm::DenseMap<const ir::Stmt *, std::pair<bool, bool>> exitKindsCache;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_STEPTRANSITIONS_H
