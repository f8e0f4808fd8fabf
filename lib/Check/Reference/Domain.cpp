//===- Domain.cpp - The values that an index ranges over ------------------===//

#include "Domain.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>

using namespace llvm;

namespace tenon::reference {

static Integer valueCountOf(const Type &type) {
  if (!type.isCompound())
    return std::max(type.bounds->second - type.bounds->first + 1, Integer(0));
  Integer count(1);
  for (size_t i = 0; i < type.partCount(); ++i)
    count *= valueCountOf(type.part(i));
  return count;
}

uint32_t Domain::size() const {
  if (!type)
    return listed.size();
  return static_cast<uint32_t>(static_cast<int64_t>(std::min(valueCountOf(*type), Integer(UINT32_MAX))));
}

/// The last single value of a record changes fastest.
Datum Domain::operator[](uint32_t position) const {
  if (!type)
    return listed[position];
  Datum value = Datum::filled(*type, Datum::Kind::Number);
  std::vector<Datum *> scalars;
  value.appendScalars(scalars);
  Integer rest(position);
  for (Datum *scalar : reverse(scalars)) {
    Integer count = valueCountOf(*scalar->type);
    scalar->number = scalar->type->bounds->first + rest % count;
    rest /= count;
  }
  return value;
}

Datum Domain::has(uint32_t position) const {
  if (!flags.empty())
    return flags[position];
  return type || !listed[position].has(Datum::Kind::Undefined) ? Datum::ofBool(true) : Datum();
}

} // namespace tenon::reference
