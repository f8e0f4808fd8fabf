//===- Elements.cpp - Copy-on-write rows of numbers -----------------------===//

#include "tenon/Core/Program/Elements.h"

#include "tenon/Support/Tuning.h"

namespace tenon {

Elements::Elements(std::vector<Rational> numbers) {
  if (numbers.size() < tuning::MinSharedElementsLength)
    unsharedNumbers = std::move(numbers);
  else
    sharedNumbers = std::make_shared<std::vector<Rational>>(std::move(numbers));
}

/// If the unshared numbers of `other` have grown to tuning::MinSharedElementsLength, the copy puts them into shared
/// storage.
Elements::Elements(const Elements &other) : Elements(other.unsharedNumbers) {
  if (other.sharedNumbers)
    sharedNumbers = other.sharedNumbers;
}

Elements &Elements::operator=(const Elements &other) {
  if (other.unsharedNumbers.size() >= tuning::MinSharedElementsLength)
    return *this = Elements(other);
  unsharedNumbers = other.unsharedNumbers;
  sharedNumbers = other.sharedNumbers;
  return *this;
}

Elements::~Elements() = default;

std::vector<Rational> &Elements::edit() {
  if (sharedNumbers.use_count() > 1)
    sharedNumbers = std::make_shared<std::vector<Rational>>(*sharedNumbers);
  return sharedNumbers ? *sharedNumbers : unsharedNumbers;
}

bool Elements::operator==(const Elements &other) const {
  return (sharedNumbers && sharedNumbers == other.sharedNumbers) || all() == other.all();
}

} // namespace tenon
