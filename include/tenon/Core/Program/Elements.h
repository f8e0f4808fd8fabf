//===- tenon/Core/Program/Elements.h - The numbers of a value -------------===//

#ifndef TENON_CORE_PROGRAM_ELEMENTS_H
#define TENON_CORE_PROGRAM_ELEMENTS_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/ArrayRef.h"

#include <memory>
#include <vector>

namespace tenon {

/// A row of numbers whose copies share it until one of them is edited. A trace has a state for each step, and a long
/// list would otherwise be copied with all its free places each time. Copying a long row takes constant time, and so
/// does comparing it with its copy.
class Elements {
public:
  Elements() = default;
  Elements(std::initializer_list<Rational> numbers) : own(numbers) {}
  Elements(std::vector<Rational> numbers);
  Elements(const Elements &other);
  Elements(Elements &&) = default;
  Elements &operator=(const Elements &other);
  Elements &operator=(Elements &&) = default;
  ~Elements();

  /// The numbers of this row alone. Unless all of them have come from edits, the reference lasts only until the row is
  /// copied.
  std::vector<Rational> &edit();

  const std::vector<Rational> &all() const { return shared ? *shared : own; }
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
  std::vector<Rational> own; ///< It is empty if there is a shared row.
  std::shared_ptr<std::vector<Rational>> shared;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ELEMENTS_H
