//===- tenon/Support/LargeTable.h - Vectors in large pages ----------------===//

#ifndef TENON_SUPPORT_LARGETABLE_H
#define TENON_SUPPORT_LARGETABLE_H

#include <cstddef>
#include <vector>

namespace tenon {

/// Allocates large blocks in huge pages, because nearly every access to a big table touches a different page. A failure
/// is reported like one of `new`.
struct TableMemory {
  static void *allocate(size_t bytes);
  static void release(void *start, size_t bytes);
};

template <typename T> struct TableAllocator {
  using value_type = T;
  T *allocate(size_t count) { return static_cast<T *>(TableMemory::allocate(count * sizeof(T))); }
  void deallocate(T *start, size_t count) { TableMemory::release(start, count * sizeof(T)); }
  bool operator==(const TableAllocator &) const = default;
};
template <typename T> using LargeTable = std::vector<T, TableAllocator<T>>;

} // namespace tenon

#endif // TENON_SUPPORT_LARGETABLE_H
