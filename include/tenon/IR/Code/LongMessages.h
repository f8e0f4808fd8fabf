//===- tenon/IR/Code/LongMessages.h - Messages that contain long lists ----===//
//
// The label of a message has one scalar for each slot of a list. But code that sends or receives a long list refers
// only to whole arrays (its columns), so that the size of the code does not depend on the list's capacity.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_LONGMESSAGES_H
#define TENON_IR_CODE_LONGMESSAGES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Returns true if a type contains a list or a sorted set with a capacity of at least `places`.
bool containsSequence(DataType type, uint32_t places = 0);
/// Returns true if a type contains a list or a sorted set that is too long to expand element by element.
bool containsLongSequence(DataType type);

/// Returns the condition that a message encodes a valid value. Unlike isWellFormed(), it loops over the slots of long
/// lists.
ExprRef isWellFormedMessage(const ExprRef &value);

/// Returns an `assume` of `condition`, which says that a received message is well formed. Only the environment can send
/// a malformed one, so the statement may be dropped if the sender is a component. isWellFormedAssumption() recognizes
/// it.
StmtRef assumeWellFormedMessage(const ExprRef &condition);
bool isWellFormedAssumption(const Stmt &s);

} // namespace tenon::ir

#endif // TENON_IR_CODE_LONGMESSAGES_H
