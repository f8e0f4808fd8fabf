//===- Domain.h - The values that an index ranges over --------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_DOMAIN_H
#define TENON_LIB_CHECK_REFERENCE_DOMAIN_H

#include "tenon/Check/Reference/Datum.h"

namespace tenon::reference {

/// The ordered sequence of values for the variable of a quantifier or a `choose`. The values of a type are computed on
/// demand, since there may be very many.
class Domain {
public:
  /// Creates the domain of all values of a finite type.
  explicit Domain(const Type &type) : type(&type) {}
  /// Creates the domain of all values that a set could hold. The set must outlive the domain.
  explicit Domain(const Datum &set) : type(set.type->setElementType), membershipFlags(set.parts) {}
  explicit Domain(std::vector<Datum> listed) : explicitValues(std::move(listed)) {}
  /// Returns a domain whose values are unknown. It has a single Undefined value of the type, which represents all of
  /// them.
  static Domain unknown(const Type &type = intType()) {
    return Domain(std::vector{Datum::filledWithKind(type, Datum::Kind::Undefined)});
  }

  /// Returns the number of candidates, capped at UINT32_MAX.
  uint32_t size() const;
  Datum operator[](uint32_t position) const;
  /// Whether the value at this position is included, as a bool or Undefined. It is false only for a set that lacks the
  /// value.
  Datum includesPosition(uint32_t position) const;

private:
  const Type *type = nullptr;
  llvm::ArrayRef<Datum> membershipFlags;
  std::vector<Datum> explicitValues;
};

/// Whether each `enum` scalar within a value is a declared member, and not a number in a gap. Unset scalars pass.
bool hasOnlyValidEnumValues(const Datum &value);
/// Whether a value is in canonical form, and so is one that `any` can produce. For example, the unused slots of a list,
/// option or union must hold the value nearest to zero.
bool isCanonicalValue(const Datum &row);
/// Returns the values of a finite type that `any` and an index range over.
Domain canonicalValuesOf(const Type &type);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DOMAIN_H
