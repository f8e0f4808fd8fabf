//===- tenon/IR/Passes/QueueCode.h - The statements of a bounded queue ----===//

#ifndef TENON_IR_PASSES_QUEUECODE_H
#define TENON_IR_PASSES_QUEUECODE_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Builds the statements that operate on one channel buffer, shared or not, within one atomic step. Unused slots hold
/// the value nearest to zero, so that equal contents give the same state. A duplicated message is stored once with a
/// flag, so even a buffer of size 1 can duplicate.
class QueueCode {
public:
  enum class SendOutcome { StoredOnce, Duplicated, Lost };

  /// `fields` has an assignable expression for each field of the type `queue`. If `isSorted`, the queue keeps its
  /// messages in ascending order.
  QueueCode(DataType queue, std::vector<ExprRef> fields, bool isSorted)
      : queueType(queue), fields(std::move(fields)), isSorted(isSorted) {}

  /// Returns what can happen to a message that is sent.
  std::vector<SendOutcome> sendOutcomes() const;
  /// Returns how many slots a receive may take its message from: all if the buffer reorders, and otherwise only the
  /// first.
  uint32_t readableSlotCount() const { return queueType.traits().reorders ? queueType.size() : 1; }
  ExprRef isSlotInUse(uint32_t place) const;
  ExprRef hasRoom() const;
  ExprRef messageAt(uint32_t place) const;
  /// Enqueues a message. There must be room, and the message must fit the type.
  StmtRef insert(const ExprRef &message, SendOutcome fate) const;
  /// Dequeues the message in a slot, which must be filled.
  StmtRef remove(uint32_t place) const;
  StmtRef clear() const;

private:
  StmtRef adjustLength(int64_t by) const;
  ExprRef sortsBeforeMessage(uint32_t place, const ExprRef &message) const;

  DataType queueType;
  std::vector<ExprRef> fields;
  bool isSorted;
};

} // namespace tenon::ir

#endif // TENON_IR_PASSES_QUEUECODE_H
