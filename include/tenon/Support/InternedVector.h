//===- tenon/Support/InternedVector.h - A sequence with many repetitions --===//

#ifndef TENON_SUPPORT_INTERNEDVECTOR_H
#define TENON_SUPPORT_INTERNEDVECTOR_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/Hashing.h"
#include "llvm/ADT/STLExtras.h"

#include <ranges>
#include <vector>

namespace tenon {

/// A vector with dictionary encoding: equal elements are stored once, and each position takes four bytes. `T` needs
/// `==`, and either has `hash_value` or is a range.
template <typename T> class InternedVector {
public:
  class Iterator : public llvm::indexed_accessor_iterator<Iterator, const InternedVector *, const T> {
  public:
    Iterator(const InternedVector *all, ptrdiff_t position)
        : llvm::indexed_accessor_iterator<Iterator, const InternedVector *, const T>(all, position) {}
    const T &operator*() const { return (*this->base)[this->index]; }
  };

  InternedVector() = default;
  /*implicit*/ InternedVector(const std::vector<T> &elements) {
    for (const T &element : elements)
      append(element);
  }

  void append(const T &element) {
    auto fresh = static_cast<uint32_t>(values.size());
    uint32_t &number = valueIndexOfHash.try_emplace(hashOf(element), fresh).first->second;
    if (number == fresh ||
        !(values[number] == element)) { // After a hash collision, the element is just stored a second time.
      number = fresh;
      values.push_back(element);
    }
    valueIndices.push_back(number);
  }

  size_t size() const { return valueIndices.size(); }
  bool empty() const { return valueIndices.empty(); }
  const T &operator[](size_t position) const { return values[valueIndices[position]]; }
  const T &back() const { return values[valueIndices.back()]; }
  Iterator begin() const { return {this, 0}; }
  Iterator end() const { return {this, std::ssize(valueIndices)}; }
  std::vector<T> expanded() const { return {begin(), end()}; }

  /// Returns the stored elements. A change to one of them shows at all its positions.
  llvm::MutableArrayRef<T> distinctValues() { return values; }
  llvm::ArrayRef<T> distinctValues() const { return values; }

  friend bool operator==(const InternedVector &a, const InternedVector &b) { return llvm::equal(a, b); }

private:
  /// Returns a 31-bit hash, because a DenseMap reserves its greatest keys.
  static uint32_t hashOf(const T &element) {
    if constexpr (std::ranges::range<T>)
      return static_cast<uint32_t>(llvm::hash_combine_range(element.begin(), element.end())) >> 1;
    else
      return static_cast<uint32_t>(hash_value(element)) >> 1;
  }

  std::vector<T> values;
  std::vector<uint32_t> valueIndices; ///< For each position, the index of its element in `values`.
  llvm::DenseMap<uint32_t, uint32_t> valueIndexOfHash;
};

} // namespace tenon

#endif // TENON_SUPPORT_INTERNEDVECTOR_H
