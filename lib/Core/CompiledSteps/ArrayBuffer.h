//===- ArrayBuffer.h - A loop-carried array -------------------------------===//
//
// A loop changes a few elements of an array that may be very long. So a buffer stores only the changed elements, and
// says where the others come from. The value for the next iteration is built in a second buffer, on top of the first.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_ARRAYBUFFER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_ARRAYBUFFER_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLExtras.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace tenon {

class ArrayBuffer {
public:
  enum class BaseKind : uint8_t {
    Filled,         ///< The unchanged elements all equal `baseValueOrVariable`.
    Variable,       ///< The unchanged elements are those of the variable whose id is `baseValueOrVariable`.
    PreviousBuffer, ///< The unchanged elements are those of the preceding buffer.
  };

  struct Change {
    int64_t position, value;
  };

  void reset(BaseKind kind, int64_t given) {
    base = kind;
    baseValueOrVariable = given;
    sortedChanges.clear();
  }

  llvm::ArrayRef<Change> changes() const { return sortedChanges; }
  llvm::ArrayRef<Change> changesFrom(int64_t position) const {
    return changes().drop_front(countChangesBefore(position));
  }

  std::optional<int64_t> changedValueAt(int64_t position) const {
    size_t rank = countChangesBefore(position);
    return rank < sortedChanges.size() && sortedChanges[rank].position == position
               ? std::optional(sortedChanges[rank].value)
               : std::nullopt;
  }

  void store(int64_t position, int64_t value) {
    auto place = sortedChanges.begin() + static_cast<ptrdiff_t>(countChangesBefore(position));
    if (place != sortedChanges.end() && place->position == position)
      place->value = value;
    else
      sortedChanges.insert(place, {position, value});
  }

  /// Makes this buffer hold the array of `next`, which was built for the next iteration. `next` is unusable afterward.
  void commit(ArrayBuffer &next) {
    if (next.base != BaseKind::PreviousBuffer)
      return std::swap(*this, next);
    for (auto [position, value] : next.sortedChanges)
      store(position, value);
  }

  BaseKind base = BaseKind::Filled;
  int64_t baseValueOrVariable = 0;

private:
  /// Returns the number of changed elements before a position. The fast path is for lists, in which usually every
  /// position up to the length has changed.
  size_t countChangesBefore(int64_t position) const {
    if (static_cast<uint64_t>(position) < sortedChanges.size() && sortedChanges[position].position == position)
      return position;
    return llvm::partition_point(sortedChanges, [&](Change one) { return one.position < position; }) -
           sortedChanges.begin();
  }

  std::vector<Change> sortedChanges;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_ARRAYBUFFER_H
