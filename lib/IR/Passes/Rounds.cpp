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

class Readings final : public Rewriter {
public:
  explicit Readings(SMRange range) : range(range) {}

  StmtRef statement(const StmtRef &s) override {
    return s->kind == Kind::Note ? noteRead(*s) : s->kind == Kind::Invoke && s->target ? noteCall(*s) : rewriteParts(s);
  }

  std::vector<StmtRef> resets;
  /// One step for each shared read or call in the condition, enabled if the attempt made it and it would now give another value.
  std::vector<StmtRef> repeats;

private:
  /// Returns a new scratch variable that lives for one attempt to pass the `assume`. Appends the assignment of `value` to `stores`.
  ExprRef remember(const ExprRef &value, DataType type, std::vector<StmtRef> &stores) {
    ExprRef place = scratch(type, range);
    resets.push_back(simple(Kind::Reset, range, place));
    stores.push_back(assign(place, value, {}));
    return place;
  }

  StmtRef noteRead(const Stmt &note) {
    std::vector<StmtRef> stores;
    ExprRef isDone = remember(truth(true), DataType::boolean(), stores);
    ExprRef old = remember(note.target, storedType(*note.target), stores);
    ExprRef same = mapIndices(note.target, [&](const ExprRef &index, DataType array) {
      return index->constant ? index : remember(index, DataType::positions(array.size()), stores);
    });
    repeats.push_back(atomic(range, {assume(isDone), assume(binary(Op::NotEqual, same, old))}));
    return atomic(note.range, std::move(stores));
  }

  StmtRef noteCall(Stmt call) {
    DataType resultType = call.signature->result.value_or(DataType());
    ExprRef returned = temporary("result", resultType, call.range), result = std::exchange(call.target, returned);
    std::vector<StmtRef> parts{make(call)};
    ExprRef isDone = remember(truth(true), DataType::boolean(), parts), old = remember(returned, resultType, parts);
    for (auto [argument, type] : zip(call.operands, call.signature->parameters))
      if (!argument->constant)
        argument = remember(argument, type, parts);
    parts.push_back(assign(result, returned, call.range));
    repeats.push_back(atomic(range, {assume(isDone), make(call), assume(binary(Op::NotEqual, returned, old))}));
    return block(call.range, std::move(parts));
  }

  SMRange range;
};

struct RoundsLowering final : Rewriter {
  StmtRef statement(const StmtRef &s) override {
    if (s->kind != Kind::Rounds || !s->waitsForChange)
      return rewriteParts(s);
    Readings readings(s->range);
    StmtRef test = readings.statement(s->children.front());
    if (readings.repeats.empty())
      readings.repeats.push_back(assume(truth(false, s->range)));
    return withChildren(s, {test, compound(Kind::Prelude, s->range, readings.resets),
                            compound(Kind::Select, s->range, readings.repeats)});
  }
};

} // namespace

bool lowerRetryLoops(Unit &unit, const PassContext &) {
  if (hasStatement(unit, Kind::Rounds))
    RoundsLowering().run(unit);
  return true;
}

} // namespace tenon::ir
