//===- ParametricAlwaysPassed.cpp - What never hides a later `spawn` ------===//
//
// The analysis that counts threads (ThreadPlan.cpp) omits a `spawn` that it finds unreachable, and it finds more of
// those for a concrete N than for a symbolic one. This file recognizes the statements after which, for every N, that
// analysis considers the following code reachable.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

/// Returns true if, for every N, the analysis that counts threads considers it possible that `test` has this outcome.
/// The test may read only shared variables, because the analysis assumes any value for those.
static bool isOutcomePossibleForEveryN(bool outcome, const Expr &test) {
  auto isShared = [](const VariableRef &variable) { return variable->storage == Storage::Shared; };
  return !dependsOnSymbols(test) && all_of(freeVariablesOf(test), isShared) && mayEvaluateTo(outcome, test);
}

static bool fitsVariableForEveryN(const ExprRef &value, const Variable &receiver) {
  DataType type = receiver.type;
  if (receiver.storage == Storage::Shared || !type.isScalar() || isKnownToFit(*value, type))
    return true;
  // N is at least 1, since no proof covers N = 0.
  std::optional<int64_t> offset = constantOffsetFrom(value, *sizeSymbol());
  return offset && offset <= type.parametricOffset() && type.low() <= *offset + 1;
}

static bool alwaysContinuesPast(const Stmt &s, bool isInFunction);

/// Returns true if the analysis that counts threads considers every call in `e` able to return, for every N. The
/// arguments of a `spawn` never stop that analysis.
static bool callsMayReturnForEveryN(const ExprRef &e) {
  bool passes = true;
  auto check = [&](const Expr &call) {
    if (!call.function || builtinStatementOf(call, Kind::Spawn))
      return;
    for (auto [parameter, argument] : zip(call.function->parameters, call.operands))
      passes = passes && fitsVariableForEveryN(argument, *parameter);
    passes = passes && alwaysContinuesPast(*call.function->body, /*isInFunction=*/true);
  };
  walk(*e, {.expression = check});
  return passes;
}

static bool loopMayExitForEveryN(const Stmt &loop, bool isInFunction) {
  if (!alwaysContinuesPast(loop.test(), isInFunction))
    return false;
  std::optional<CountedLoop> counted = asCountedLoop(loop, [](const Variable &) { return number(0); });
  if (!counted) // A loop with a finite `type` is a `for [x:s]`, whose position variable cannot overflow.
    return loop.type.isFinite() || isOutcomePossibleForEveryN(false, *loop.test().value());
  ExprRef end = counted->ascends ? plusConstant(counted->high, 1) : plusConstant(counted->low, -1);
  return fitsVariableForEveryN(end, *counted->counter) && alwaysContinuesPast(*counted->body, isInFunction);
}

static bool alwaysContinuesPast(const Stmt &s, bool isInFunction) {
  if (!all_of(expressionsOf(s), callsMayReturnForEveryN))
    return false;
  switch (s.kind) {
  case Kind::Declare:
  case Kind::Assign:
    return s.operands.empty() || !s.target->variable || fitsVariableForEveryN(s.value(), *s.target->variable);
  case Kind::Update:
    return !s.target->variable || s.target->type != DataType() ||
           fitsVariableForEveryN(binary(s.op, s.target, s.value()), *s.target->variable);
  case Kind::Assume:
  case Kind::Assert:
    return isOutcomePossibleForEveryN(true, *s.value());
  case Kind::While:
    return loopMayExitForEveryN(s, isInFunction);
  case Kind::Return:
    return isInFunction;
  case Kind::Choose: // In a function, this is the choice of the built-in `any`, which never stops the analysis.
    return isInFunction && s.child(0).kind == Kind::Return && alwaysContinuesPast(s.child(0), isInFunction);
  default:
    return is_contained({Kind::Block,  Kind::Atomic,         Kind::Idle,    Kind::Unfair,   Kind::If,      Kind::Test,
                         Kind::Select, Kind::ConfinedSelect, Kind::Prelude, Kind::Evaluate, Kind::Insert,  Kind::Remove,
                         Kind::Action, Kind::Send,           Kind::Receive, Kind::Enqueue,  Kind::Dequeue, Kind::Lock,
                         Kind::Unlock, Kind::Synchronized,   Kind::Join},
                        s.kind) &&
           all_of(s.children, [&](const StmtRef &child) { return alwaysContinuesPast(*child, isInFunction); });
  }
}

bool mayCompleteForEveryN(const Stmt &s) {
  return alwaysContinuesPast(s, /*isInFunction=*/false);
}

} // namespace tenon::ir
