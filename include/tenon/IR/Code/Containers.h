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

/// The maximum number of members in a list or sorted set that is written as a literal or a comprehension.
constexpr uint32_t MaxLiteralElements = 256;

/// Returns the smallest type to which both types convert without loss, if there is one.
std::optional<DataType> commonType(DataType a, DataType b);
/// Implements converted() for options and containers.
ExprRef convertedContainer(const ExprRef &e, DataType type);

/// Returns `e` marked as unable to fail, so that later passes generate no error checks for it.
ExprRef markCannotFail(const ExprRef &e);
/// Returns the value of a Min, Max or First node, without a check that the value exists. The caller ensures that it
/// does.
ExprRef uncheckedValueOf(const ExprRef &extreme);
ExprRef sizeOf(const ExprRef &container);
ExprRef lastOf(const ExprRef &list);
/// Returns a field of an option or a union. The expression fails if the current variant lacks that field.
ExprRef checkedVariantField(const ExprRef &whole, uint32_t field);
/// Returns the value inside an option, which fails for `none`. Any other expression, or null, is returned unchanged.
ExprRef unwrapOption(const ExprRef &e);
/// Returns the condition that a union has the tag `variant`, or that an option is `none` (0) or has a value (1).
ExprRef hasVariant(const ExprRef &whole, uint32_t variant);
/// Returns the value of a union with this tag and these members.
ExprRef unionValueOf(DataType type, uint32_t tag, llvm::ArrayRef<ExprRef> members, llvm::SMRange range);
/// Returns `let x = value in use(x)`, so that `value` is evaluated only once. Returns null if `use` does.
ExprRef evaluateOnce(const ExprRef &value, llvm::function_ref<ExprRef(const ExprRef &)> use);
/// Returns the union of two sets with the same member type. A sorted result has the capacity for both.
ExprRef unionOf(const ExprRef &a, const ExprRef &b);

/// A container operation rewritten in simpler nodes over the same operands.
struct Expansion {
  ExprRef value;             ///< The result. Failures inside this expression are ignored.
  ExprRef precondition = {}; ///< The operation fails where this condition is false. Null if there is no such condition.
  /// The error message for a violated precondition.
  llvm::StringRef errorMessage = {};
};
bool needsExpansion(const Expr &e);
/// Expands a container operation into simpler nodes. The expansion loops over the members, so its size does not depend
/// on the capacities. The attributes of `e` need not be set. Where the condition `sorts` is false, the members of
/// sorted sets may be in any order, both in the operands and in the result.
Expansion expansionOf(const Expr &e, const ExprRef &sorts = boolLiteral(true));
/// Returns the condition that two compound values are equal. Lists and sorted sets are compared only up to their
/// lengths.
ExprRef areEqualByParts(const ExprRef &a, const ExprRef &b);
/// Returns the condition `a < b` in the lexicographic order of their scalars. Lists and sorted sets are compared by
/// loops.
ExprRef lexicographicLess(const ExprRef &a, const ExprRef &b);
/// Returns a list or sorted set after `+= member` (if `adds`) or `-= member`. Adding to a full container gives a length
/// above the capacity, which is a range error when it is stored.
ExprRef withMemberChanged(const ExprRef &sequence, const ExprRef &member, bool adds,
                          const ExprRef &sorts = boolLiteral(true));
/// Returns the condition that the scalars of a value encode a valid value of its type.
ExprRef isWellFormed(const ExprRef &value);
/// Returns the condition that each number of a C-style `enum` within `value` is one of its enumerators (see gapsOf()).
ExprRef hasOnlyEnumerators(const ExprRef &value, DataType type);
/// Returns, as a constant set, the values that a nondeterministic choice of this type can take. The type must be
/// enumerable, or a C-style `enum` whose numbers have gaps.
ExprRef arbitraryValuesOf(DataType type);

} // namespace tenon::ir

#endif // TENON_IR_CODE_CONTAINERS_H
