//===- tenon/IR/Passes/QueueCode.h - The statements of a bounded queue ----===//

#ifndef TENON_IR_PASSES_QUEUECODE_H
#define TENON_IR_PASSES_QUEUECODE_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Builds the statements that operate on one buffer, shared or not, within one step. Unused slots hold the least value,
/// so that equal contents are one state. A duplicated message is stored once with a flag, so even a buffer of size 1
/// can duplicate.
class QueueCode {
public:
  enum class SendOutcome { Kept, Duplicated, Lost };

  /// `fields` are the places of the fields of the type `queue`. A sorted queue keeps its messages in ascending order.
  QueueCode(DataType queue, std::vector<ExprRef> fields, bool isSorted)
      : queue(queue), fields(std::move(fields)), isSorted(isSorted) {}

  /// Returns what can happen to a message that is sent.
  std::vector<SendOutcome> sendOutcomes() const;
  /// Returns the number of slots at the front that can be read next.
  uint32_t readableSlots() const { return queue.traits().reorders ? queue.size() : 1; }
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

  DataType queue;
  std::vector<ExprRef> fields;
  bool isSorted;
};

} // namespace tenon::ir

#endif // TENON_IR_PASSES_QUEUECODE_H
