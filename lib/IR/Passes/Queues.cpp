//===- Queues.cpp - The uses of shared buffers ----------------------------===//
//
// Each send, receive or clear on a shared buffer becomes one atomic step. The step computes its indices and its message
// before it waits for the buffer, so that an error in them shows even if the step would block.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Passes/QueueCode.h"

using namespace llvm;

namespace tenon::ir {

/// For a queue such as `c[i]`, appends to `parts` a check that a channel is declared for its indices, and returns the
/// queue with the indices saved. The check fails as an out-of-bounds access, because a `bound` could hide a mere range
/// error.
static ExprRef withCheckedIndices(const ExprRef &place, SMRange use, std::vector<StmtRef> &parts) {
  const DataType *declared = rootVariableOf(*place)->indexTypes.data();
  std::vector<ExprRef> tests;
  ExprRef computed = mapIndices(place, [&](const ExprRef &index, DataType) {
    DataType type = *declared++, all = type.isParametric() ? type : DataType::range(type.low(), type.high());
    if (isKnownToFit(*index, all) && !type.hasGaps())
      return index;
    ExprRef kept =
        parts.emplace_back(assign(newTemporaryExpr("index", DataType(), index->range), index, index->range))->target;
    tests.push_back(bothOf(isWithin(kept, all), hasOnlyEnumerators(kept, type)));
    return kept;
  });
  if (tests.empty())
    return place;
  ExprRef tested = mapIndices(computed, [&](const ExprRef &, DataType) {
    return conditionalOf(joinAsBalancedTree(tests, bothOf), number(0), number(-1));
  });
  parts.push_back(simpleStmt(Kind::Evaluate, use, nullptr, memberOf(tested, 0)));
  return computed;
}

/// Returns the QueueCode for a queue. Adds the statements that check and save its indices to `parts`.
static QueueCode codeOfQueue(const ExprRef &place, SMRange use, std::vector<StmtRef> &parts) {
  const DataType *declared = rootVariableOf(*place)->indexTypes.data();
  ExprRef queue = mapIndices(withCheckedIndices(place, use, parts), [&](const ExprRef &index, DataType) {
    DataType all = declared->isParametric() ? DataType() : DataType::range(declared->low(), declared->high());
    ExprRef kept = newTemporaryExpr("index", all, index->range);
    ++declared;
    parts.push_back(assign(kept, index, index->range));
    return kept;
  });
  std::vector<ExprRef> fields;
  for (uint32_t field = 0; field < queue->type.partCount(); ++field)
    fields.push_back(memberOf(queue, field));
  return {queue->type, std::move(fields), /*isSorted=*/queue->type.traits().reorders};
}

static StmtRef selectAmong(const std::vector<StmtRef> &alternatives) {
  return alternatives.size() == 1 ? alternatives.front() : compoundStmt(Kind::Select, {}, alternatives);
}

static StmtRef lowerQueueUse(const Stmt &s) {
  std::vector<StmtRef> parts, alternatives;
  QueueCode queue = codeOfQueue(s.value(), s.range, parts);
  ExprRef message = newTemporaryExpr("message", s.value()->type.element(), s.value()->range);
  if (s.kind == Kind::Clear) {
    parts.push_back(queue.clear());
  } else if (s.kind == Kind::Enqueue) {
    for (QueueCode::SendOutcome fate : queue.sendOutcomes())
      alternatives.push_back(queue.insert(message, fate));
    parts.insert(parts.end(),
                 {assign(message, s.operands[1], s.range), assume(queue.hasRoom()), selectAmong(alternatives)});
  } else {
    parts.push_back(s.target->mayFail ? simpleStmt(Kind::Evaluate, s.range, nullptr, s.target) : nullptr);
    ExprRef target = mapIndices(s.target, [&](const ExprRef &index, DataType) {
      return index->constant
                 ? index
                 : parts.emplace_back(assign(newTemporaryExpr("index", storedType(*index), s.range), index, s.range))
                       ->target;
    });
    for (uint32_t i = 0; i < queue.readableSlotCount(); ++i)
      alternatives.push_back(block({}, {assume(queue.isSlotInUse(i)),
                                        simpleStmt(Kind::Store, {}, message, queue.messageAt(i)), queue.remove(i)}));
    parts.insert(parts.end(), {selectAmong(alternatives), assign(target, converted(message, target->type), s.range)});
  }
  return atomic(s.range, std::move(parts));
}

bool lowerQueues(Unit &unit, const PassContext &) {
  struct QueueLowering final : Rewriter {
    StmtRef rewriteStmt(const StmtRef &s) override { return s->usesQueue() ? lowerQueueUse(*s) : rewriteParts(s); }
  };
  if (hasStatement(unit, {Kind::Enqueue, Kind::Dequeue, Kind::Clear}))
    QueueLowering().run(unit);
  return true;
}

} // namespace tenon::ir
