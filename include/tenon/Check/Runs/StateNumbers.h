//===- tenon/Check/Runs/StateNumbers.h - Numbers for the states of a graph -===//

#ifndef TENON_CHECK_RUNS_STATENUMBERS_H
#define TENON_CHECK_RUNS_STATENUMBERS_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/Allocator.h"

namespace tenon {

/// The key that identifies a state, such as its locations followed by its values.
using StateKey = llvm::SmallVector<int64_t, 32>;

/// Assigns consecutive numbers to keys in the order of first use. Lookups in both directions take time linear in the
/// key's length. A key is stored with one byte for each small number.
class StateNumbers {
public:
  /// The numbers below `first` are reserved for states without a key, such as an extra state whose edges choose the
  /// initial values.
  explicit StateNumbers(StateId first = 0) : keys(first) {}

  StateId numberOf(llvm::ArrayRef<int64_t> key);
  StateKey keyOf(StateId state) const;
  /// Returns the number that the next new key will get.
  size_t size() const { return keys.size(); }

private:
  using NumberMap = llvm::StringMap<StateId, llvm::BumpPtrAllocator>;
  NumberMap numberOfKey;
  std::vector<const NumberMap::value_type *> keys;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_STATENUMBERS_H
