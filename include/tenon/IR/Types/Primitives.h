//===- tenon/IR/Types/Primitives.h - The library's synchronization primitives -===//
//
// A record that the library defines is a *primitive*, such as a wait group. The passes and the engines treat it as
// plain data. But only the library's functions use its members, and the output shows it as one value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_TYPES_PRIMITIVES_H
#define TENON_IR_TYPES_PRIMITIVES_H

#include "tenon/IR/Types/MessageType.h"
#include "tenon/IR/Types/VariableModel.h"

namespace tenon {

/// Returns the type name of a record of the library, such as `sync.Once`. No user-defined type can have such a name.
std::string primitiveTypeName(llvm::StringRef file, llvm::StringRef record);
bool isLibraryPrimitive(DataType type);
/// Returns true if the type is or contains a synchronization primitive of the library.
bool containsLibraryPrimitive(DataType type);

/// The member of a library primitive, such as a wait group, that the output shows in place of the whole record.
constexpr llvm::StringLiteral DisplayedMemberName = "value";

/// The member of a library primitive whose reads are not atomic, so that misusing the primitive can be a data race.
constexpr llvm::StringLiteral NonAtomicMemberName = "order";

/// Returns true if a column belongs to a mutex, a condition variable, a read-write lock, or a semaphore that starts
/// with permits.
bool isLock(const VariableModel &column);

/// Returns true for the message type of the channel that the library uses for a rendezvous of sender and receiver.
bool isRendezvous(DataType message);
bool isRendezvous(const MessageType *message);

/// Returns the prefix of a column's path that leads to a library primitive, or nothing if the column is not part of
/// one.
std::optional<llvm::ArrayRef<PartStep>> stepsToPrimitive(const ColumnPath &column);
/// Returns true if a column stores an internal member of a library primitive, which the output does not show.
bool isHiddenMember(const ColumnPath &column);
/// Returns the name of the primitive that contains this element of a column, such as `inbox[1]`, or an empty string.
std::string primitiveNameAt(const ColumnPath &column, size_t element);

} // namespace tenon

#endif // TENON_IR_TYPES_PRIMITIVES_H
