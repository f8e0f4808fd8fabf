//===- PageBuffer.cpp - Large zeroed blocks of memory ---------------------===//

#include "PageBuffer.h"

#include "tenon/Support/Host/SystemLimits.h"

#include <cstdint>
#include <cstdlib>
#include <memory>

namespace tenon::detail {

PageBuffer::PageBuffer(size_t bytes) {
  size_t wanted = bytes < LargePage ? bytes : (bytes + SmallPage - 1) / SmallPage * SmallPage;
  start = bytes < LargePage ? std::calloc(wanted, 1) : allocatePages(wanted);
  length = start ? wanted : 0;
  if (!start)
    recordShortage(Shortage::Allocation);
}

void PageBuffer::release() {
  if (!start)
    return;
  if (length >= LargePage)
    releasePages(start, length);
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
