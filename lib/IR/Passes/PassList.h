//===- PassList.h - The single passes -------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_PASSLIST_H
#define TENON_LIB_IR_PASSES_PASSLIST_H

#include "tenon/IR/Passes/Passes.h"

namespace tenon::ir {

// Each has a file of its own, which says what it does.
bool lowerThreads(Unit &unit, const PassContext &context);
bool lowerAssumptions(Unit &unit, const PassContext &context);
bool inlineCalls(Unit &unit, const PassContext &context);
bool unrollBinders(Unit &unit, const PassContext &context);
bool orderAccesses(Unit &unit, const PassContext &context);
bool passArguments(Unit &unit, const PassContext &context);
bool lowerLocks(Unit &unit, const PassContext &context);
bool lowerQueues(Unit &unit, const PassContext &context);
bool resolveLabels(Unit &unit, const PassContext &context);
bool rememberReadings(Unit &unit, const PassContext &context);
bool shareScratch(Unit &unit, const PassContext &context);
bool completeRestart(Unit &unit, const PassContext &context);
/// The first part of lowerContainers().
void divideQuantifiers(Unit &unit);
bool lowerContainers(Unit &unit, const PassContext &context);
bool layOut(Unit &unit, const PassContext &context);

using Kind = Stmt::Kind;

/// The threads that a checked unit may start, without their links (ThreadPlan.cpp). There is no list after an error.
std::optional<std::vector<Thread>> planThreads(const Unit &unit, DiagnosticEngine &diagnostics);

/// Whether the bounds of its operands let a condition have this outcome.
bool mayGive(bool outcome, const Expr &e);

/// Whether an `assume` between steps starts over if it finds its condition false, and so repeats its calls.
bool startsOver(const Stmt &assumption);

/// Whether the body of a binder has effects or takes steps, so that no expression can go through its values.
inline bool needsStatements(const Expr &instance, bool isWithinStep) {
  return !instance.effects.isPure() || (!isWithinStep && instance.effects.accesses != 0);
}

/// How many accesses a statement is by itself, beside those of its values.
unsigned ownAccessesOf(const Stmt &s);

/// Whether the unit has a statement of one of these kinds. A pass asks first, since reading is cheaper than rewriting.
bool hasStatement(const Unit &unit, llvm::ArrayRef<Kind> kinds);

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_PASSLIST_H
