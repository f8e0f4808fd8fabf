//===- DebugTypes.h - The types of the source, from debug information -----===//
//
// The machine needs no types to run a program. Reports name a byte by them, as in `queue.head` or `heap1.next`.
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

  /// The layout of a type, which has at least one byte. A union is taken for its largest member, and the members of
  /// classes of the system have no names.
  TypeId layoutOf(const llvm::DIType *type);
  /// A row of so many bytes, at least one.
  TypeId bytes(int64_t count) { return arrayOf(character, std::max<int64_t>(count, 1)); }
  /// The machine does not look at what a pointer points to, so all have this type.
  ScalarType pointer() const { return ScalarType::pointer(character); }

  /// The number or pointer that begins at a byte of a row of this type. It is null if that is not certain.
  static const llvm::DIType *scalarAt(const llvm::DIType *type, int64_t byte);
  /// It is null unless the type is a pointer or a reference to something with a size.
  static const llvm::DIType *pointeeOf(const llvm::DIType *type);
  /// Whether a class has a member or a virtual table, be it in a base class.
  static bool holdsData(const llvm::DICompositeType &record);
  /// Where the parts of a class begin that are declared after the member or the base at a byte. If several lie there,
  /// the last one counts. All bytes of the class from there on belong to such parts.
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
