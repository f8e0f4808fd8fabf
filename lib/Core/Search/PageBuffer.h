//===- PageBuffer.h - Large zeroed blocks of memory -------------*- C++ -*-===//

#ifndef TENON_LIB_CORE_SEARCH_PAGEBUFFER_H
#define TENON_LIB_CORE_SEARCH_PAGEBUFFER_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/ArrayRef.h"

#include <cstddef>
#include <mutex>
#include <utility>
#include <vector>

namespace tenon::detail {

/// Zeroed memory, in large pages where the system has them.
class PageBuffer {
public:
  PageBuffer() = default;
  /// Empty if the system refuses.
  explicit PageBuffer(size_t bytes);
  PageBuffer(PageBuffer &&other) noexcept : start(other.start), length(other.length) { other.start = nullptr; }
  PageBuffer &operator=(PageBuffer &&other) noexcept {
    std::swap(start, other.start);
    std::swap(length, other.length);
    return *this;
  }
  ~PageBuffer() { release(); }
  void release();
  explicit operator bool() const { return start != nullptr; }
  template <typename T> T *as() const { return static_cast<T *>(start); }
  size_t bytes() const { return length; }

private:
  void *start = nullptr;
  size_t length = 0;
};

/// Pages of one size for several threads: what one structure gives back fits every other, so that none is lost between
/// them. The system gets the memory back when the pool ends.
class PagePool {
public:
  static constexpr size_t PageBytes = 4096;

  /// Whole cache lines, at most a page of them, with any content; null if the budget or the system refuses.
  uint8_t *allocate(size_t size, const Budget &budget);
  /// Only whole pages can be given back.
  void giveBack(llvm::ArrayRef<uint8_t *> pages);
  size_t bytes() const { return total; }

private:
  std::mutex lock;
  std::vector<PageBuffer> blocks;
  std::vector<uint8_t *> unused;
  void *next = nullptr;
  size_t left = 0, total = 0;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_PAGEBUFFER_H
