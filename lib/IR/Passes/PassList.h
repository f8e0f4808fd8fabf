//===- PassList.h - The individual passes ---------------------------------===//

#ifndef TENON_LIB_IR_PASSES_PASSLIST_H
#define TENON_LIB_IR_PASSES_PASSLIST_H

#include "tenon/IR/Passes/Passes.h"

namespace tenon::ir {

// Each pass is explained in its own source file.
bool lowerThreads(Unit &unit, const PassContext &context);
bool lowerAssumptions(Unit &unit, const PassContext &context);
bool inlineCalls(Unit &unit, const PassContext &context);
bool unrollBinders(Unit &unit, const PassContext &context);
bool orderAccesses(Unit &unit, const PassContext &context);
bool passArguments(Unit &unit, const PassContext &context);
bool lowerLocks(Unit &unit, const PassContext &context);
bool lowerQueues(Unit &unit, const PassContext &context);
bool resolveLabels(Unit &unit, const PassContext &context);
bool lowerRetryLoops(Unit &unit, const PassContext &context);
bool mergeScratchVariables(Unit &unit, const PassContext &context);
bool completeRestart(Unit &unit, const PassContext &context);
/// Splits quantifiers over a union of sorted sets into one for each operand. lowerContainers() runs this first.
void splitUnionQuantifiers(Unit &unit);
bool lowerContainers(Unit &unit, const PassContext &context);
bool layOut(Unit &unit, const PassContext &context);

using Kind = Stmt::Kind;

/// Returns the threads that a unit may start, with Thread::links not yet set. Returns nothing after an error
/// (ThreadPlan.cpp).
std::optional<std::vector<Thread>> planThreads(const Unit &unit, DiagnosticEngine &diagnostics);

/// Returns true if the bounds of its operands allow a condition to have this outcome.
bool mayEvaluateTo(bool outcome, const Expr &e);

/// Returns true if an `assume` outside an atomic step starts over when its condition is false, and so repeats its
/// calls.
bool retriesOnFalse(const Stmt &assumption);

/// Returns true if `instance`, the body of a quantifier or aggregate, has effects or takes steps, and so has to be
/// lowered to statements.
inline bool binderBodyNeedsStatements(const Expr &instance, bool isWithinStep) {
  return !instance.effects.isPure() || (!isWithinStep && instance.effects.accessCount != 0);
}

/// Returns how many shared reads, shared writes and communications a statement makes itself, not counting its
/// expressions.
unsigned directAccessCountOf(const Stmt &s);

/// Returns true if the unit has a statement of one of these kinds. Passes check this first, to avoid rewriting.
bool hasStatement(const Unit &unit, llvm::ArrayRef<Kind> kinds);

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_PASSLIST_H
