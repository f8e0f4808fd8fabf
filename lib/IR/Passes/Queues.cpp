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
/// queue with the indices saved. The check fails as an out-of-bounds access, because a `bound` could hide a mere range error.
static ExprRef withDeclaredIndices(const ExprRef &place, SMRange use, std::vector<StmtRef> &parts) {
  const DataType *declared = rootOf(*place)->indexTypes.data();
  std::vector<ExprRef> tests;
  ExprRef computed = mapIndices(place, [&](const ExprRef &index, DataType) {
    DataType type = *declared++, all = type.isParametric() ? type : DataType::range(type.low(), type.high());
    if (staysWithin(*index, all) && !type.hasGaps())
      return index;
    ExprRef kept =
        parts.emplace_back(assign(temporary("index", DataType(), index->range), index, index->range))->target;
    tests.push_back(bothOf(isWithin(kept, all), avoidsGaps(kept, type)));
    return kept;
  });
  if (tests.empty())
    return place;
  ExprRef tested = mapIndices(computed, [&](const ExprRef &, DataType) {
    return conditionalOf(joinAll(tests, bothOf), number(0), number(-1));
  });
  parts.push_back(simple(Kind::Evaluate, use, nullptr, memberOf(tested, 0)));
  return computed;
}

/// Returns the QueueCode for a queue. Adds the statements that check and save its indices to `parts`.
static QueueCode codeOfQueue(const ExprRef &place, SMRange use, std::vector<StmtRef> &parts) {
  const DataType *declared = rootOf(*place)->indexTypes.data();
  ExprRef queue = mapIndices(withDeclaredIndices(place, use, parts), [&](const ExprRef &index, DataType) {
    DataType all = declared->isParametric() ? DataType() : DataType::range(declared->low(), declared->high());
    ExprRef kept = temporary("index", all, index->range);
    ++declared;
    parts.push_back(assign(kept, index, index->range));
    return kept;
  });
  std::vector<ExprRef> fields;
  for (uint32_t field = 0; field < queue->type.partCount(); ++field)
    fields.push_back(memberOf(queue, field));
  return {queue->type, std::move(fields), /*isSorted=*/queue->type.traits().reorders};
}

static StmtRef anyOfWays(const std::vector<StmtRef> &ways) {
  return ways.size() == 1 ? ways.front() : compound(Kind::Select, {}, ways);
}

static StmtRef lowerQueueUse(const Stmt &s) {
  std::vector<StmtRef> parts, ways;
  QueueCode queue = codeOfQueue(s.value(), s.range, parts);
  ExprRef message = temporary("message", s.value()->type.element(), s.value()->range);
  if (s.kind == Kind::Clear) {
    parts.push_back(queue.clear());
  } else if (s.kind == Kind::Enqueue) {
    for (QueueCode::SendOutcome fate : queue.sendOutcomes())
      ways.push_back(queue.insert(message, fate));
    parts.insert(parts.end(), {assign(message, s.operands[1], s.range), assume(queue.hasRoom()), anyOfWays(ways)});
  } else {
    parts.push_back(s.target->mayFail ? simple(Kind::Evaluate, s.range, nullptr, s.target) : nullptr);
    ExprRef target = mapIndices(s.target, [&](const ExprRef &index, DataType) {
      return index->constant
                 ? index
                 : parts.emplace_back(assign(temporary("index", storedType(*index), s.range), index, s.range))->target;
    });
    for (uint32_t i = 0; i < queue.readableSlots(); ++i)
      ways.push_back(block(
          {}, {assume(queue.isSlotInUse(i)), simple(Kind::Store, {}, message, queue.messageAt(i)), queue.remove(i)}));
    parts.insert(parts.end(), {anyOfWays(ways), assign(target, converted(message, target->type), s.range)});
  }
  return atomic(s.range, std::move(parts));
}

bool lowerQueues(Unit &unit, const PassContext &) {
  struct QueueLowering final : Rewriter {
    StmtRef statement(const StmtRef &s) override { return s->usesQueue() ? lowerQueueUse(*s) : rewriteParts(s); }
  };
  if (hasStatement(unit, {Kind::Enqueue, Kind::Dequeue, Kind::Clear}))
    QueueLowering().run(unit);
  return true;
}

} // namespace tenon::ir
