//===- Containers.h - The values of lists, sets, options and unions -------===//
//
// The operators work on the plain row of a container's members. Their results are *loose*: they have just these members
// as their parts, and get a capacity only when they are stored.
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
  return type && (type->setOf || type->isSequence());
}
/// The type without its `?`. It may be null.
inline const Type *unlessOption(const Type *type) {
  return isOption(type) ? &type->part(1) : type;
}
inline bool isNone(const Datum &value) {
  return isOption(value.type) && value.parts.front().kind == Datum::Kind::Number && !isTrue(value.parts.front().number);
}
/// What an option holds. Any other value is itself.
inline const Datum &heldBy(const Datum &value) {
  return isOption(value.type) ? value.parts.back() : value;
}
inline size_t variantOf(const Datum &value) {
  return static_cast<int64_t>(value.parts.front().number.numerator);
}

/// Those of a set ascend. The container has no Undefined part.
std::vector<Datum> membersIn(const Datum &container);
/// The order of two values of one type, in which `none` is the least.
std::strong_ordering orderOf(const Datum &a, const Datum &b);
void sortAsSet(std::vector<Datum> &members);
bool areEqual(const Datum &left, const Datum &right);

/// The value as a container, an option or a union. `fit` converts its parts, and its length.
std::optional<Datum> reshaped(const Datum &value, const Type &type,
                              llvm::function_ref<std::optional<Datum>(const Datum &, const Type &)> fit);
/// The type that a step of a path leads to, or null if there is no such part.
const Type *typeBehind(const Type *whole, const ast::PathStep &step);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_CONTAINERS_H
