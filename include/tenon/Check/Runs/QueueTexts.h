//===- tenon/Check/Runs/QueueTexts.h - Printing the contents of channels --===//

#ifndef TENON_CHECK_RUNS_QUEUETEXTS_H
#define TENON_CHECK_RUNS_QUEUETEXTS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Returns true if the variable is one of those that store the contents of a shared channel.
bool belongsToQueue(VariableId id, llvm::ArrayRef<ProgramVariable> variables);

/// Returns a queue's name, such as `net[1][0]`, given the first variable of its channel and the queue's flattened
/// index.
std::string queueName(const ProgramVariable &first, size_t position);

/// Returns the messages in each queue of a channel whose variables come first in `values`. A duplicated message is
/// listed twice.
std::vector<std::vector<std::string>> queuedMessages(DataType type, llvm::ArrayRef<DataValue> values);

/// Returns the messages in the buffer of an unshared channel. `buffer` is the index of the buffer's program.
std::vector<std::string> bufferedMessages(const ProgramSystem &system, uint32_t buffer,
                                          llvm::ArrayRef<DataValue> values);

/// Sets Valuation::queueTexts to texts such as `net[1] = [3, 0]`, for the queues whose contents in `values` differ from
/// `before`. If `before` is empty, does so for the nonempty queues.
void describeQueues(llvm::MutableArrayRef<Valuation> shown, llvm::ArrayRef<ProgramVariable> variables,
                    llvm::ArrayRef<DataValue> values, llvm::ArrayRef<DataValue> before);

} // namespace tenon

#endif // TENON_CHECK_RUNS_QUEUETEXTS_H
