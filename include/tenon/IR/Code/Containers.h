//===- tenon/IR/Code/Containers.h - Making nodes for lists, sets, options and unions -===//
//
// docs/data.md says what they mean. The nodes keep their structure until the pass `containers`, which replaces each by
// its expansion. Constants are computed by the same expansions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_CONTAINERS_H
#define TENON_IR_CODE_CONTAINERS_H

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/Sequence.h"

namespace tenon::ir {

/// A list or a sorted set can be declared for so many elements.
constexpr uint32_t MaxCapacity = 4096;

/// One that is written with braces or made by an index can have so many.
constexpr uint32_t MaxElements = 256;

/// The least type to which values of both can be converted without loss, if there is one.
std::optional<DataType> commonType(DataType a, DataType b);
/// This is the part of converted() that is about options and containers.
ExprRef convertedContainer(const ExprRef &e, DataType type);

/// The same value, of which it is known that it does not fail.
ExprRef surely(const ExprRef &e);
/// The value of a minimum or maximum that is known to have one.
ExprRef valueIfPresent(const ExprRef &extreme);
ExprRef sizeOf(const ExprRef &container);
ExprRef lastOf(const ExprRef &list);
/// A field of an option or a union. It fails if the value lacks that field.
ExprRef presentMember(const ExprRef &whole, uint32_t field);
/// An option as the value that it holds, which fails for `none`. Anything else stays as it is, also null.
ExprRef unwrapped(const ExprRef &e);
/// The condition that the first field of a type with variants has this number.
ExprRef hasVariant(const ExprRef &whole, uint32_t variant);
/// The value of a union with this tag and these members.
ExprRef tagged(DataType type, uint32_t tag, llvm::ArrayRef<ExprRef> members, llvm::SMRange range);
/// What `use` makes of a value that is evaluated only once. It is null if that is.
ExprRef withValue(const ExprRef &value, llvm::function_ref<ExprRef(const ExprRef &)> use);
/// The operands have one type of members. A sorted result has room for both.
ExprRef unionOf(const ExprRef &a, const ExprRef &b);

/// What a node amounts to, in simpler nodes over the same operands.
struct Expansion {
  ExprRef value;            ///< Its own failures do not count.
  ExprRef requirement = {}; ///< Unless this is null, the node fails where it is false.
  llvm::StringRef problem = {};
};
bool needsExpansion(const Expr &e);
/// It has loops over the members, so its size does not depend on the capacities. The node need not have its attributes.
/// Where the condition `sorts` is false, the members of sets may have any order, in the operands and in the result.
Expansion expansionOf(const Expr &e, const ExprRef &sorts = truth(true));
/// The equality of two values with parts, in which sequences are compared only as far as they have items.
ExprRef areEqualByParts(const ExprRef &a, const ExprRef &b);
/// The order of values of any type, in which the first scalar that differs decides. It has loops over the items, too.
ExprRef isBefore(const ExprRef &a, const ExprRef &b);
/// A list or a sorted set after `+=` or `-=`. If it was full, its length is outside of its range.
ExprRef withMember(const ExprRef &sequence, const ExprRef &member, bool adds, const ExprRef &sorts = truth(true));
/// The condition that the scalars of a value are those of some value of its type.
ExprRef isWellFormed(const ExprRef &value);
/// The condition that a value lies in none of the gapsOf() a type.
ExprRef avoidsGaps(const ExprRef &value, DataType type);
/// The constant set of the arbitrary values of a type, which is enumerable or a range with gaps.
ExprRef arbitraryValuesOf(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CONTAINERS_H
