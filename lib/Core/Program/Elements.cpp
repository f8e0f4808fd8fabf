//===- Elements.cpp - Copy-on-write rows of numbers -----------------------===//

#include "tenon/Core/Program/Elements.h"

namespace tenon {

static constexpr size_t LeastSharedLength = 16;

Elements::Elements(std::vector<Rational> numbers) {
  if (numbers.size() < LeastSharedLength)
    own = std::move(numbers);
  else
    shared = std::make_shared<std::vector<Rational>>(std::move(numbers));
}

/// If the unshared numbers of `other` have grown to tuning::MinSharedElementsLength, the copy puts them into shared storage.
Elements::Elements(const Elements &other) : Elements(other.own) {
  if (other.shared)
    shared = other.shared;
}

Elements &Elements::operator=(const Elements &other) {
  if (other.own.size() >= LeastSharedLength)
    return *this = Elements(other);
  own = other.own;
  shared = other.shared;
  return *this;
}

Elements::~Elements() = default;

std::vector<Rational> &Elements::edit() {
  if (shared.use_count() > 1)
    shared = std::make_shared<std::vector<Rational>>(*shared);
  return shared ? *shared : own;
}

bool Elements::operator==(const Elements &other) const {
  return (shared && shared == other.shared) || all() == other.all();
}

} // namespace tenon
