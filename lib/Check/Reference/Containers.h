//===- Containers.h - The values of lists, sets, options and unions -------===//
//
// The operators work on the plain sequence of a container's members. Their results are *unsized*: they hold just these
// members, and get a fixed capacity only when they are stored in a variable.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_CONTAINERS_H
#define TENON_LIB_CHECK_REFERENCE_CONTAINERS_H

#include "tenon/Check/Reference/Datum.h"

namespace tenon::reference {

inline bool isOption(const Type *type) {
  return type && type->shape == Type::Shape::Option;
}
inline bool isContainer(const Type *type) {
  return type && (type->setElementType || type->isSequence());
}
/// Strips the `?` from an option type, and returns any other type, or null, unchanged.
inline const Type *stripOption(const Type *type) {
  return isOption(type) ? &type->part(1) : type;
}
inline bool isNone(const Datum &value) {
  return isOption(value.type) && value.parts.front().kind == Datum::Kind::Number && !isTrue(value.parts.front().number);
}
/// Returns the payload of an option, or any other value unchanged.
inline const Datum &payloadOf(const Datum &value) {
  return isOption(value.type) ? value.parts.back() : value;
}
inline size_t tagOrLengthOf(const Datum &value) {
  return static_cast<int64_t>(value.parts.front().number.numerator);
}

/// Returns the members of a container, in ascending order for a set. The container must have no Undefined part.
std::vector<Datum> membersIn(const Datum &container);
/// Compares two values of the same type. `none` is the least.
std::strong_ordering compareValues(const Datum &a, const Datum &b);
void sortAsSet(std::vector<Datum> &members);
bool areEqual(const Datum &left, const Datum &right);

/// Converts a value to a list, set, option or union type. The callback `fit` converts each part, and a list's length.
std::optional<Datum> convertContainer(const Datum &value, const Type &type,
                                      llvm::function_ref<std::optional<Datum>(const Datum &, const Type &)> fit);
/// Returns the type of the member or element that a path step selects, or null if there is none.
const Type *typeOfPathStep(const Type *whole, const ast::PathStep &step);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_CONTAINERS_H
