//===- ParametricWaits.cpp - Condition variables for a symbolic N ---------===//
//
// Waiting threads are not counted, and every wait ends with a spurious wakeup. That is sound, since a wait may always
// end spuriously, and a signaled thread can do nothing that it could not do after a spurious wakeup.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

static StmtRef buildIndexCheck(const ExprRef &place, SMRange range) {
  return place && place->mayFail ? simpleStmt(Kind::Evaluate, range, nullptr, place) : nullptr;
}

ExprRef parametricWait(const ExprRef &cond, const ExprRef &mutex, SMRange range) {
  Function wait{.name = "wait", .range = range, .effects = ReferenceCallEffects};
  std::vector<ExprRef> arguments;
  ExprRef own = cond ? passByReference(cond, arguments, wait.parameters) : nullptr;
  ExprRef lock = passByReference(mutex, arguments, wait.parameters);
  ExprRef isHeld =
      conditionalOf(lock, boolLiteral(true), failingExpr(DataType::boolean(), "the mutex of a wait is not locked"));
  StmtRef release = atomic(range,
                           {simpleStmt(Kind::Evaluate, range, nullptr, isHeld), buildIndexCheck(own, range),
                            assign(lock, boolLiteral(false), range)},
                           "releases the lock");
  Stmt take = *atomic(range, {assume(negation(lock)), assign(lock, boolLiteral(true), range)}, "takes the lock again");
  take.endsIdle = true;
  wait.body = block(range, {release, make(std::move(take))});
  return buildCallOf(std::move(wait), std::move(arguments));
}

ExprRef parametricSignal(const ExprRef &object, SMRange range) {
  Function signal{.name = "wake", .range = range, .isPartOfStatement = true, .effects = ReferenceCallEffects};
  std::vector<ExprRef> arguments;
  signal.body =
      block(range, {atomic(range, {buildIndexCheck(passByReference(object, arguments, signal.parameters), range)})});
  return buildCallOf(std::move(signal), std::move(arguments));
}

} // namespace tenon::ir
