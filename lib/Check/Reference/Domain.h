//===- Domain.h - The values that an index ranges over --------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_DOMAIN_H
#define TENON_LIB_CHECK_REFERENCE_DOMAIN_H

#include "tenon/Check/Reference/Datum.h"

namespace tenon::reference {

/// The candidates for the variable of a quantifier or a `choose`, in order. Those of a type are made on demand, since
/// there may be very many.
class Domain {
public:
  /// Creates the domain of all values of a finite type.
  explicit Domain(const Type &type) : type(&type) {}
  /// Creates the domain of all values that a set could hold. The set must outlive the domain.
  explicit Domain(const Datum &set) : type(set.type->setOf), flags(set.parts) {}
  explicit Domain(std::vector<Datum> listed) : listed(std::move(listed)) {}
  /// Returns a domain of unknown values of the type. One Undefined candidate stands for all of them.
  static Domain unknown(const Type &type = intType()) {
    return Domain(std::vector{Datum::filled(type, Datum::Kind::Undefined)});
  }

  /// Returns the number of candidates, capped at UINT32_MAX.
  uint32_t size() const;
  Datum operator[](uint32_t position) const;
  /// Whether the index takes the candidate at this position, as a bool Datum or Undefined.
  Datum has(uint32_t position) const;

private:
  const Type *type = nullptr;
  llvm::ArrayRef<Datum> flags;
  std::vector<Datum> listed;
};

/// Whether each number in a value is a member of its `enum`, if it belongs to one. Unset parts pass.
bool hasOnlyMembers(const Datum &value);
/// Whether a row of scalars is a canonical value of its type. The unused slots of a list, option or union have only one
/// valid value.
bool isArbitraryValue(const Datum &row);
/// Returns the values of a finite type that `any` and an index range over.
Domain arbitraryValuesOf(const Type &type);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DOMAIN_H
