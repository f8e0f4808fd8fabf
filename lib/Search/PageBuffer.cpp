//===- PageBuffer.cpp - Large zeroed blocks of memory ---------------------===//

#include "PageBuffer.h"

#include "tenon/Support/Host/SystemLimits.h"

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <sys/mman.h>

namespace tenon::detail {

constexpr size_t LargePage = size_t(1) << 21;
constexpr size_t SmallPage = size_t(1) << 12;

PageBuffer::PageBuffer(size_t bytes) {
  if (bytes < LargePage) {
    start = std::calloc(bytes, 1);
    length = start ? bytes : 0;
    if (!start)
      noteShortage(Shortage::Allocation);
    return;
  }
  // A mapping longer than needed, cut to the alignment of large pages.
  size_t rounded = (bytes + SmallPage - 1) / SmallPage * SmallPage;
  void *mapped = mmap(nullptr, rounded + LargePage, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (mapped == MAP_FAILED) {
    noteShortage(Shortage::Allocation);
    return;
  }
  isMapped = true;
  uintptr_t first = reinterpret_cast<uintptr_t>(mapped);
  uintptr_t aligned = (first + LargePage - 1) / LargePage * LargePage;
  if (aligned != first)
    munmap(mapped, aligned - first);
  if (size_t tail = first + LargePage - aligned)
    munmap(reinterpret_cast<void *>(aligned + rounded), tail);
  start = reinterpret_cast<void *>(aligned);
  length = rounded;
  madvise(start, length, MADV_HUGEPAGE);
}

void PageBuffer::release() {
  if (!start)
    return;
  if (isMapped)
    munmap(start, length);
  else
    std::free(start);
  start = nullptr;
  length = 0;
}

uint8_t *PagePool::allocate(size_t size, const Budget &budget) {
  constexpr size_t CacheLine = 64;
  std::lock_guard guard(lock);
  if (size == PageBytes && !unused.empty()) {
    uint8_t *page = unused.back();
    unused.pop_back();
    return page;
  }
  if (!std::align(CacheLine, size, next, left)) {
    size_t blockBytes = total >= LargePage / 4 ? LargePage : std::max(total, 6 * PageBytes);
    if (blockBytes == LargePage && !budget.allows(blockBytes))
      return nullptr;
    PageBuffer block(blockBytes);
    if (!block)
      return nullptr;
    next = block.as<void>();
    left = blockBytes;
    total += blockBytes;
    blocks.push_back(std::move(block));
    std::align(CacheLine, size, next, left);
  }
  auto *result = static_cast<uint8_t *>(next);
  next = result + size;
  left -= size;
  return result;
}

void PagePool::giveBack(llvm::ArrayRef<uint8_t *> pages) {
  std::lock_guard guard(lock);
  unused.insert(unused.end(), pages.begin(), pages.end());
}

} // namespace tenon::detail
