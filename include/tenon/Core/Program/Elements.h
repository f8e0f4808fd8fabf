//===- tenon/Core/Program/Elements.h - Copy-on-write rows of numbers ------===//

#ifndef TENON_CORE_PROGRAM_ELEMENTS_H
#define TENON_CORE_PROGRAM_ELEMENTS_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/ArrayRef.h"

#include <memory>
#include <vector>

namespace tenon {

/// A copy-on-write vector of numbers. A trace has a state for each step, and would otherwise copy the full capacity of
/// a long list each time. Copying a long vector takes constant time, and so does comparing it with its copy.
class Elements {
public:
  Elements() = default;
  Elements(std::initializer_list<Rational> numbers) : unsharedNumbers(numbers) {}
  Elements(std::vector<Rational> numbers);
  Elements(const Elements &other);
  Elements(Elements &&) = default;
  Elements &operator=(const Elements &other);
  Elements &operator=(Elements &&) = default;
  ~Elements();

  /// Returns the numbers for modification, after copying them if their storage is shared. Copying this object
  /// invalidates the reference, unless the object began empty and was filled only through this function.
  std::vector<Rational> &edit();

  const std::vector<Rational> &all() const { return sharedNumbers ? *sharedNumbers : unsharedNumbers; }
  operator llvm::ArrayRef<Rational>() const { return all(); }
  auto begin() const { return all().begin(); }
  auto end() const { return all().end(); }
  size_t size() const { return all().size(); }
  bool empty() const { return all().empty(); }
  const Rational &operator[](size_t position) const { return all()[position]; }
  const Rational &front() const { return all().front(); }
  const Rational &back() const { return all().back(); }

  bool operator==(const Elements &other) const;

private:
  std::vector<Rational> unsharedNumbers; ///< The numbers, unless `sharedNumbers` is set.
  std::shared_ptr<std::vector<Rational>> sharedNumbers;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ELEMENTS_H
