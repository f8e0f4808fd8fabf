//===- Rounds.cpp - What an `assume` remembers between retries ------------===//
//
// An attempt to pass a retrying `assume` records the value of each shared read and of each call with a result. If the
// attempt finds the condition false, the thread waits until one of those reads or calls would give another value.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

namespace {

class RetryReadRecorder final : public Rewriter {
public:
  explicit RetryReadRecorder(SMRange range) : range(range) {}

  StmtRef rewriteStmt(const StmtRef &s) override {
    return s->kind == Kind::RememberRead          ? recordSharedRead(*s)
           : s->kind == Kind::Invoke && s->target ? recordCallResult(*s)
                                                  : rewriteParts(s);
  }

  std::vector<StmtRef> resetStatements;
  /// One step for each shared read or call in the condition, enabled if the attempt made it and it would now give
  /// another value.
  std::vector<StmtRef> changeDetectionSteps;

private:
  /// Returns a new scratch variable that lives for one attempt to pass the `assume`. Appends the assignment of `value`
  /// to `stores`.
  ExprRef saveInScratch(const ExprRef &value, DataType type, std::vector<StmtRef> &stores) {
    ExprRef place = newScratchExpr(type, range);
    resetStatements.push_back(simpleStmt(Kind::Reset, range, place));
    stores.push_back(assign(place, value, {}));
    return place;
  }

  StmtRef recordSharedRead(const Stmt &note) {
    std::vector<StmtRef> stores;
    ExprRef isDone = saveInScratch(boolLiteral(true), DataType::boolean(), stores);
    ExprRef old = saveInScratch(note.target, storedType(*note.target), stores);
    ExprRef same = mapIndices(note.target, [&](const ExprRef &index, DataType array) {
      return index->constant ? index : saveInScratch(index, DataType::zeroBasedRange(array.size()), stores);
    });
    changeDetectionSteps.push_back(atomic(range, {assume(isDone), assume(binary(Op::NotEqual, same, old))}));
    return atomic(note.range, std::move(stores));
  }

  StmtRef recordCallResult(Stmt call) {
    DataType resultType = call.signature->result.value_or(DataType());
    ExprRef returned = newTemporaryExpr("result", resultType, call.range),
            result = std::exchange(call.target, returned);
    std::vector<StmtRef> parts{make(call)};
    ExprRef isDone = saveInScratch(boolLiteral(true), DataType::boolean(), parts),
            old = saveInScratch(returned, resultType, parts);
    for (auto [argument, type] : zip(call.operands, call.signature->parameters))
      if (!argument->constant)
        argument = saveInScratch(argument, type, parts);
    parts.push_back(assign(result, returned, call.range));
    changeDetectionSteps.push_back(
        atomic(range, {assume(isDone), make(call), assume(binary(Op::NotEqual, returned, old))}));
    return block(call.range, std::move(parts));
  }

  SMRange range;
};

struct RetryLoopLowering final : Rewriter {
  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind != Kind::RetryLoop || !s->waitsForChange)
      return rewriteParts(s);
    RetryReadRecorder recorder(s->range);
    StmtRef test = recorder.rewriteStmt(s->children.front());
    if (recorder.changeDetectionSteps.empty())
      recorder.changeDetectionSteps.push_back(assume(boolLiteral(false, s->range)));
    return withChildren(s, {test, compoundStmt(Kind::Prelude, s->range, recorder.resetStatements),
                            compoundStmt(Kind::Select, s->range, recorder.changeDetectionSteps)});
  }
};

} // namespace

bool lowerRetryLoops(Unit &unit, const PassContext &) {
  if (hasStatement(unit, Kind::RetryLoop))
    RetryLoopLowering().run(unit);
  return true;
}

} // namespace tenon::ir
