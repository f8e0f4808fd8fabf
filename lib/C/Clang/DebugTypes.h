//===- DebugTypes.h - The types of the source, from debug information -----===//
//
// The machine runs a program without types. They serve only to name bytes in reports, as in `queue.head` or
// `heap1.next`.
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

  /// Returns the layout of a type, with at least one byte. A union is treated as its largest member, and the members of
  /// system classes are unnamed.
  TypeId layoutOf(const llvm::DIType *type);
  /// Returns the type of an array of `count` bytes, with at least one.
  TypeId bytes(int64_t count) { return arrayOf(character, std::max<int64_t>(count, 1)); }
  /// Returns the one type of all pointers, since the machine ignores pointee types.
  ScalarType pointer() const { return ScalarType::pointer(character); }

  /// Returns the scalar type that begins at a byte offset in an array of `type`, or null if that is uncertain.
  static const llvm::DIType *scalarAt(const llvm::DIType *type, int64_t byte);
  /// Returns the target type of a pointer or reference, or null if there is none or it has no size.
  static const llvm::DIType *pointeeOf(const llvm::DIType *type);
  /// Returns true if a class or one of its bases has a data member or a vtable.
  static bool holdsData(const llvm::DICompositeType &record);
  /// Returns the offset of the members and bases that are declared after the one at `byte` (the last one, if several
  /// start there). All bytes of the class from that offset on belong to such later parts.
  static std::optional<int64_t> startOfLaterParts(const llvm::DICompositeType &record, int64_t byte, bool isMember);

private:
  TypeId add(ObjectType type);
  TypeId scalar(ScalarType type, int64_t size);
  TypeId arrayOf(TypeId element, int64_t length);
  TypeId translate(const llvm::DIType *type);
  TypeId translateArray(const llvm::DICompositeType &array);
  TypeId translateRecord(const llvm::DICompositeType &record);
  TypeId recordOf(std::vector<ObjectType::Member> members, int64_t size);

  Program &program;
  SourceMap &sources;
  const TypeId character;
  llvm::DenseMap<const llvm::DIType *, TypeId> known;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_DEBUGTYPES_H
