//===- tenon/Check/Runs/QueueTexts.h - Channels as people see them --------===//

#ifndef TENON_CHECK_RUNS_QUEUETEXTS_H
#define TENON_CHECK_RUNS_QUEUETEXTS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Whether a variable is one of those that hold a shared channel.
bool belongsToQueue(VariableId id, llvm::ArrayRef<ProgramVariable> variables);

/// The name of a queue, such as `net[1][0]`, given the first variable of its channel and its position among all queues.
std::string queueName(const ProgramVariable &first, size_t position);

/// The messages in each queue of a channel whose variables come first among `values`. A doubled one is listed twice.
std::vector<std::vector<std::string>> queuedMessages(DataType type, llvm::ArrayRef<DataValue> values);

/// The messages in the buffer of a channel that is not shared, given the number of its program.
std::vector<std::string> bufferedMessages(const ProgramSystem &system, uint32_t buffer,
                                          llvm::ArrayRef<DataValue> values);

/// Sets Valuation::queues to texts such as `net[1] = [3, 0]`, for the queues that differ from what they were `before`.
/// Without such values, it takes those that are not empty.
void describeQueues(llvm::MutableArrayRef<Valuation> shown, llvm::ArrayRef<ProgramVariable> variables,
                    llvm::ArrayRef<DataValue> values, llvm::ArrayRef<DataValue> before);

} // namespace tenon

#endif // TENON_CHECK_RUNS_QUEUETEXTS_H
