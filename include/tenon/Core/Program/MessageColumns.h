//===- tenon/Core/Program/MessageColumns.h - Long lists in messages -------===//
//
// A message normally has a scalar for each element of a list up to its capacity, as in labels and single programs.
// Within a system, a message may be passed *in columns* instead (Lower/Channels/ColumnMessages.h). A parameter or
// result with a long list is then passed like a variable is stored, as one value (usually an array) for each field of
// its type. The other parameters remain scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
#define TENON_CORE_PROGRAM_MESSAGECOLUMNS_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Returns the types of the parameters, followed by the type of the result.
std::vector<DataType> partsOfMessage(const MessageType &message);

/// Returns true if a parameter or the result of the message contains a long list. `message` is null for a channel of
/// numbers.
bool isLongMessage(const MessageType *message);

/// Returns true if the action sends or receives a long list as arrays (columns), instead of one scalar for each
/// element.
bool passesColumns(const ProgramAction &action);

/// Returns the types of the values that carry a message whose parameters and result have the types `parts`. These are
/// scalars, except that with `inColumns` a part with a long list has one value for each column.
std::vector<DataType> typesOfMessageValues(llvm::ArrayRef<DataType> parts, bool inColumns);

/// Flattens the values of a message to scalars, in time linear in the result. For each type in `parts`, `row` has
/// either its scalars or its columns (arrays). The last parts may be missing.
std::vector<Term> flattenMessage(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, TermContext &terms);
std::vector<Rational> flattenMessage(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);
/// Returns where each scalar of flattenMessage() comes from: the index of a value in `row`, and the element index
/// within that value.
std::vector<std::pair<size_t, size_t>> sourcesOfScalars(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);

/// Returns the action's message with its arrays (columns) flattened to one scalar for each element.
std::vector<Term> withoutColumns(const ProgramAction &action, llvm::ArrayRef<Term> message, TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
