//===- tenon/IR/Code/LongMessages.h - Messages with many places -----------===//
//
// A label has a scalar for each place of a list. The code that sends or receives a long list names only its columns, so
// that its size does not depend on the capacity.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_LONGMESSAGES_H
#define TENON_IR_CODE_LONGMESSAGES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon::ir {

/// Whether a type holds a list or a sorted set with at least so many places.
bool holdsSequence(DataType type, uint32_t places = 0);
/// Whether it holds one with more places than are worth writing out.
bool holdsLongSequence(DataType type);

/// The condition of isWellFormed(), with loops over the places of long sequences.
ExprRef isWellFormedMessage(const ExprRef &value);

/// The assumption that what a step has received is well formed. Only the environment could send anything else, so the
/// statement is marked by a type, and may be left out where a component sends.
StmtRef testOfMessage(const ExprRef &condition);
bool isTestOfMessage(const Stmt &s);

} // namespace tenon::ir

#endif // TENON_IR_CODE_LONGMESSAGES_H
