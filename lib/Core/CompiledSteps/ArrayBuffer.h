//===- ArrayBuffer.h - An array that a loop carries -----------------------===//
//
// A loop changes a few elements of an array that may be very long. So a buffer has only the changed elements, and says
// where the others come from. The value for the next round is put together in a second buffer, on top of the first.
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
  enum class Base : uint8_t {
    Filled,   ///< The other elements are `number`.
    Variable, ///< They are those of the variable with this number.
    Previous, ///< They are those of the buffer in front of this one.
  };

  struct Change {
    int64_t position, value;
  };

  void reset(Base kind, int64_t given) {
    base = kind;
    number = given;
    ascending.clear();
  }

  llvm::ArrayRef<Change> changes() const { return ascending; }
  llvm::ArrayRef<Change> changesFrom(int64_t position) const { return changes().drop_front(rankOf(position)); }

  std::optional<int64_t> changeAt(int64_t position) const {
    size_t rank = rankOf(position);
    return rank < ascending.size() && ascending[rank].position == position ? std::optional(ascending[rank].value)
                                                                           : std::nullopt;
  }

  void store(int64_t position, int64_t value) {
    auto place = ascending.begin() + static_cast<ptrdiff_t>(rankOf(position));
    if (place != ascending.end() && place->position == position)
      place->value = value;
    else
      ascending.insert(place, {position, value});
  }

  /// Takes the value of the buffer behind it, which is of no use afterwards.
  void commit(ArrayBuffer &next) {
    if (next.base != Base::Previous)
      return std::swap(*this, next);
    for (auto [position, value] : next.ascending)
      store(position, value);
  }

  Base base = Base::Filled;
  int64_t number = 0;

private:
  /// The number of changes before a position. In a list, all positions up to its length have mostly changed.
  size_t rankOf(int64_t position) const {
    if (static_cast<uint64_t>(position) < ascending.size() && ascending[position].position == position)
      return position;
    return llvm::partition_point(ascending, [&](Change one) { return one.position < position; }) - ascending.begin();
  }

  std::vector<Change> ascending;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_ARRAYBUFFER_H
