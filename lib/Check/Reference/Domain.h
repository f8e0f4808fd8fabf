//===- Domain.h - The values that an index ranges over --------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_DOMAIN_H
#define TENON_LIB_CHECK_REFERENCE_DOMAIN_H

#include "tenon/Check/Reference/Datum.h"

namespace tenon::reference {

/// The candidates for the variable of a quantifier or a `choose`, in order. Those of a type are made on demand, since
/// there may be very many.
class Domain {
public:
  /// All values of a finite type.
  explicit Domain(const Type &type) : type(&type) {}
  /// All values that a set could hold. The set has to outlive the domain.
  explicit Domain(const Datum &set) : type(set.type->setOf), flags(set.parts) {}
  explicit Domain(std::vector<Datum> listed) : listed(std::move(listed)) {}
  /// Some values of the type that are not known. One Undefined candidate stands for all of them.
  static Domain unknown(const Type &type = intType()) {
    return Domain(std::vector{Datum::filled(type, Datum::Kind::Undefined)});
  }

  /// It is at most UINT32_MAX.
  uint32_t size() const;
  Datum operator[](uint32_t position) const;
  /// Whether the index takes that candidate. This is a bool, or Undefined.
  Datum has(uint32_t position) const;

private:
  const Type *type = nullptr;
  llvm::ArrayRef<Datum> flags;
  std::vector<Datum> listed;
};

/// Whether each number in a value is a member of its `enum`, if it belongs to one. Unset parts pass.
bool hasOnlyMembers(const Datum &value);
/// Whether a row of scalars is a value of its type. The free places of a list, an option or a union have only one.
bool isArbitraryValue(const Datum &row);
/// The values that `any` and an index give to a finite type.
Domain arbitraryValuesOf(const Type &type);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DOMAIN_H
