//===- tenon/IR/Code/Containers.h - Nodes for lists, sets, options and unions -===//
//
// docs/data.md defines these operations. Their nodes are kept until the `containers` pass replaces each by its
// expansion into simpler nodes. Constant folding uses the same expansions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_CONTAINERS_H
#define TENON_IR_CODE_CONTAINERS_H

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/Sequence.h"

namespace tenon::ir {

/// The maximum declared capacity of a list or a sorted set.
constexpr uint32_t MaxCapacity = 4096;

/// The maximum size of a list or sorted set that is written in braces or built from an index.
constexpr uint32_t MaxElements = 256;

/// Returns the smallest type to which both types convert without loss, if there is one.
std::optional<DataType> commonType(DataType a, DataType b);
/// Implements converted() for options and containers.
ExprRef convertedContainer(const ExprRef &e, DataType type);

/// Returns the same value, marked as unable to fail.
ExprRef withoutFailure(const ExprRef &e);
/// Returns the value of a Min, Max or First whose domain is known to give it one.
ExprRef valueIfPresent(const ExprRef &extreme);
ExprRef sizeOf(const ExprRef &container);
ExprRef lastOf(const ExprRef &list);
/// Returns a field of an option or a union. The expression fails if the current variant lacks that field.
ExprRef presentMember(const ExprRef &whole, uint32_t field);
/// Returns the value inside an option, which fails for `none`. Any other expression, or null, is returned unchanged.
ExprRef unwrapped(const ExprRef &e);
/// Returns the condition that a value with variants (see DataType) has this variant.
ExprRef hasVariant(const ExprRef &whole, uint32_t variant);
/// Returns the value of a union with this tag and these members.
ExprRef unionValueOf(DataType type, uint32_t tag, llvm::ArrayRef<ExprRef> members, llvm::SMRange range);
/// Applies `use` to a value such that the value is evaluated only once. Returns null if `use` does.
ExprRef evaluateOnce(const ExprRef &value, llvm::function_ref<ExprRef(const ExprRef &)> use);
/// Returns the union of two sets with the same member type. A sorted result has the capacity for both.
ExprRef unionOf(const ExprRef &a, const ExprRef &b);

/// The equivalent of a node, in simpler nodes over the same operands.
struct Expansion {
  ExprRef value;             ///< The result. Failures inside this expression are ignored.
  ExprRef precondition = {}; ///< The precondition: the node fails where this is false. Null if there is none.
  /// The error message for a violated precondition.
  llvm::StringRef problem = {};
};
bool needsExpansion(const Expr &e);
/// Expands a node into simpler nodes. The expansion loops over the members, so its size does not depend on the
/// capacities. The node's attributes need not be set. If the condition `sorts` is false, the members of sets may be in
/// any order, both in the operands and in the result.
Expansion expansionOf(const Expr &e, const ExprRef &sorts = truth(true));
/// Returns the equality of two compound values. Sequences are compared only up to their lengths.
ExprRef areEqualByParts(const ExprRef &a, const ExprRef &b);
/// Returns the lexicographic `a < b` over the scalars of any type. Sequences are compared by loops.
ExprRef lexicographicLess(const ExprRef &a, const ExprRef &b);
/// Returns a list or sorted set after `+=` or `-=`. Adding to a full one puts its length out of range.
ExprRef withMemberChanged(const ExprRef &sequence, const ExprRef &member, bool adds,
                          const ExprRef &sorts = truth(true));
/// Returns the condition that the scalars of a value encode a valid value of its type.
ExprRef isWellFormed(const ExprRef &value);
/// Returns the condition that a value contains no number that its `enum` lacks (see gapsOf()).
ExprRef avoidsGaps(const ExprRef &value, DataType type);
/// Returns the constant set from which arbitrary values of a type are chosen. The type is enumerable or a range with
/// gaps.
ExprRef arbitraryValuesOf(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CONTAINERS_H
