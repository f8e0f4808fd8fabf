//===- tenon/Core/Program/MessageColumns.h - Long lists in messages -------===//
//
// A label has a scalar for each element of a list up to its capacity, and so does a message of a single program. Within
// a system, a message may pass *in columns* instead (Lower/Channels/ColumnMessages.h). Each parameter or result with a
// long list is then stored like a variable, with one value (usually an array) for each column of its type. The other
// parts remain scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
#define TENON_CORE_PROGRAM_MESSAGECOLUMNS_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Returns the types of the parameters, followed by the type of the result.
std::vector<DataType> partsOfMessage(const MessageType &message);

/// Returns true if some part has a long list. `message` is null for a channel of numbers.
bool isLongMessage(const MessageType *message);

/// Returns true if the action sends or receives the columns of a long list.
bool passesColumns(const ProgramAction &action);

/// Returns the type of each value in which these parts are passed.
std::vector<DataType> typesOfRow(llvm::ArrayRef<DataType> parts, bool inColumns);

/// Flattens a row to scalars, in time linear in the result. The row has either the scalars or the columns of each part,
/// and may lack the last parts.
std::vector<Term> scalarsOfRow(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, TermContext &terms);
std::vector<Rational> scalarsOfRow(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);
/// Returns for each scalar of scalarsOfRow() the index of its value in the row, and its index within that value.
std::vector<std::pair<size_t, size_t>> placesOfScalars(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);

/// Returns a message of the action as it would be without columns.
std::vector<Term> withoutColumns(const ProgramAction &action, llvm::ArrayRef<Term> message, TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
