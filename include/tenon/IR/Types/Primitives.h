//===- tenon/IR/Types/Primitives.h - The records of the library -----------===//
//
// A record that the library defines is a *primitive*, such as a wait group. It is plain data to the passes and the
// engines. But only the library's functions use its members, and people see it as one value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_TYPES_PRIMITIVES_H
#define TENON_IR_TYPES_PRIMITIVES_H

#include "tenon/IR/Types/MessageType.h"
#include "tenon/IR/Types/VariableModel.h"

namespace tenon {

/// The name of the type of a primitive, as in `sync.Once`. No model can give such a name to a type of its own.
std::string primitiveName(llvm::StringRef file, llvm::StringRef record);
bool isPrimitive(DataType type);
/// Whether the type is a primitive, or has one among its parts.
bool holdsPrimitive(DataType type);

/// People see this member of a primitive in the place of the whole.
constexpr llvm::StringLiteral ShownMember = "value";

/// A read of this member of a primitive is not atomic, so that a misuse can be a data race.
constexpr llvm::StringLiteral RacingMember = "order";

/// Whether a column belongs to a mutex, a condition variable, a read-write lock, or a semaphore that starts with
/// permits.
bool isLock(const VariableModel &column);

/// Whether this is the message of the channel on which the library lets a sender meet a receiver.
bool isHandOver(DataType message);
bool isHandOver(const MessageType *message);

/// The steps of a column that lead to a primitive. There are none if the column lies in no primitive.
std::optional<llvm::ArrayRef<PartStep>> stepsToPrimitive(const WrittenVariable &column);
/// Whether a column belongs to a member of a primitive that people do not see.
bool isHiddenMember(const WrittenVariable &column);
/// The name of the primitive that has this element of a column, as in `inbox[1]`. It is empty if there is none.
std::string primitiveAt(const WrittenVariable &column, size_t element);

} // namespace tenon

#endif // TENON_IR_TYPES_PRIMITIVES_H
