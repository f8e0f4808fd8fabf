//===- tenon/IR/Code/LongMessages.h - Messages that contain long lists ----===//
//
// A label has one scalar for each slot of a list. Code that sends or receives a long list refers only to its columns
// (whole arrays), so that the size of the code does not depend on the capacity.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_LONGMESSAGES_H
#define TENON_IR_CODE_LONGMESSAGES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Returns true if a type contains a list or a sorted set with a capacity of at least `places`.
bool holdsSequence(DataType type, uint32_t places = 0);
/// Returns true if a type contains a list or a sorted set that is too long to expand element by element.
bool holdsLongSequence(DataType type);

/// Like isWellFormed(), but uses loops over the slots of long sequences.
ExprRef isWellFormedMessage(const ExprRef &value);

/// Returns the assumption that a received message is well formed. Only the environment could send a malformed one, so
/// the statement may be dropped if the sender is a component. It is marked by its `type`.
StmtRef messageCheck(const ExprRef &condition);
bool isMessageCheck(const Stmt &s);

} // namespace tenon::ir

#endif // TENON_IR_CODE_LONGMESSAGES_H
