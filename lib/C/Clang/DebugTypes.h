//===- DebugTypes.h - The types of the source, from debug information -----===//
//
// The interpreter's memory is untyped. Source types are needed only to name locations in reports, as in `queue.head`
// or `heap1.next`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_DEBUGTYPES_H
#define TENON_LIB_C_CLANG_DEBUGTYPES_H

#include "SourceMap.h"

#include "tenon/C/Read/SequentialProgram.h"

#include "llvm/IR/DebugInfoMetadata.h"

namespace tenon::seq::bitcode {

class DebugTypes {
public:
  DebugTypes(Program &program, SourceMap &sources);

  /// Translates a debug type into an object type of at least one byte. A union is treated as its largest member, and
  /// the members of system classes get no names.
  TypeId layoutOf(const llvm::DIType *type);
  /// Returns the type of a byte array of length `count`, or of length 1 if `count` is smaller.
  TypeId byteArrayType(int64_t count) { return addArrayType(charType, std::max<int64_t>(count, 1)); }
  /// Returns the type that is used for all pointers, since the interpreter ignores pointee types.
  ScalarType genericPointerType() const { return ScalarType::pointer(charType); }

  /// Returns the scalar type that begins at a byte offset in an array of `type`, or null if that is uncertain.
  static const llvm::DIType *scalarAt(const llvm::DIType *type, int64_t byte);
  /// Returns the target type of a pointer or reference, or null if there is none or it has no size.
  static const llvm::DIType *pointeeOf(const llvm::DIType *type);
  /// Returns true if a class or one of its bases has a data member or a vtable.
  static bool hasDataOrVtable(const llvm::DICompositeType &record);
  /// Returns the offset from which a class holds only members and bases that are declared after the one at offset
  /// `byte`, or nothing if there are none. If several start at `byte`, the last of them counts.
  static std::optional<int64_t> offsetOfLaterMembers(const llvm::DICompositeType &record, int64_t byte, bool isMember);

private:
  TypeId addType(ObjectType type);
  TypeId addScalarType(ScalarType type, int64_t size);
  TypeId addArrayType(TypeId element, int64_t length);
  TypeId translate(const llvm::DIType *type);
  TypeId translateArray(const llvm::DICompositeType &array);
  TypeId translateRecord(const llvm::DICompositeType &record);
  TypeId addRecordType(std::vector<ObjectType::Member> members, int64_t size);

  Program &program;
  SourceMap &sources;
  const TypeId charType;
  llvm::DenseMap<const llvm::DIType *, TypeId> translatedTypeCache;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_DEBUGTYPES_H
