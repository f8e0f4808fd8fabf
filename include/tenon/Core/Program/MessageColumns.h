//===- tenon/Core/Program/MessageColumns.h - Long lists in messages -------===//
//
// A label has a scalar for each place of a list, and so has the message of a program by itself. Within a system, a
// message may pass *in columns* instead (Lower/ColumnMessages.h). Each parameter or result with a long list is then one
// value for each column of its type, as a variable is. The other parts are still their scalars.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
#define TENON_CORE_PROGRAM_MESSAGECOLUMNS_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// The types of the parameters, and then that of the result.
std::vector<DataType> partsOfMessage(const MessageType &message);

/// Whether some part has a long list. `message` is null for numbers.
bool isLongMessage(const MessageType *message);

/// Whether the action sends or receives the columns of a long list.
bool passesColumns(const ProgramAction &action);

/// The type of each value that these parts pass as.
std::vector<DataType> typesOfRow(llvm::ArrayRef<DataType> parts, bool inColumns);

/// The scalars of a row that has either the scalars or the columns of each part, and may lack the last parts. The time
/// is linear in the result.
std::vector<Term> scalarsOfRow(llvm::ArrayRef<Term> row, llvm::ArrayRef<DataType> parts, TermContext &terms);
std::vector<Rational> scalarsOfRow(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);
/// For each of these scalars, the position of its value in the row, and its own in that value.
std::vector<std::pair<size_t, size_t>> placesOfScalars(llvm::ArrayRef<DataValue> row, llvm::ArrayRef<DataType> parts);

/// A message of the action as it would be without columns.
std::vector<Term> withoutColumns(const ProgramAction &action, llvm::ArrayRef<Term> message, TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_MESSAGECOLUMNS_H
