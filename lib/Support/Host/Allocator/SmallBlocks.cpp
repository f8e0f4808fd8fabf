//===- SmallBlocks.cpp - Reusing small objects without asking malloc ------===//
//
// Translating a model allocates and frees many small objects, and a repair translates thousands of models. So each
// thread keeps free lists of small blocks, by size, for its next `new`. All blocks still come from malloc, because the
// memory limits rely on its behavior. That is why no other allocator replaces it.
//
//===----------------------------------------------------------------------===//

#include "tenon/Support/Tuning.h"

#include <cstdlib>
#include <new>
#include <utility>

namespace {

/// Returns the size class of an allocation. The classes match the blocks of glibc's malloc (24, 40, 56 bytes and so
/// on), so they waste no space.
constexpr size_t sizeClassOf(size_t bytes) {
  return bytes / 16 + size_t(bytes % 16 > 8);
}

constexpr size_t bytesOfClass(size_t sizeClass) {
  return 16 * sizeClass + 8;
}

struct FreeBlock {
  FreeBlock *next;
};

struct FreeList {
  FreeBlock *first;
  size_t remainingCapacity; ///< The number of further blocks that the list accepts.
};

thread_local FreeList freeLists[tenon::tuning::FreeListSizeClassCount];

/// Sets the capacities of a thread's free lists, and frees their blocks when the thread ends.
struct FreeListOwner {
  FreeListOwner() {
    for (size_t sizeClass = 0; sizeClass < tenon::tuning::FreeListSizeClassCount; ++sizeClass)
      freeLists[sizeClass].remainingCapacity = tenon::tuning::MaxFreeListBytes / bytesOfClass(sizeClass + 1);
  }
  ~FreeListOwner() {
    for (FreeList &list : freeLists)
      for (FreeBlock *block = std::exchange(list, {}).first; block;)
        std::free(std::exchange(block, block->next));
  }
};

[[gnu::noinline]] void *allocateBlock(size_t bytes) {
  thread_local FreeListOwner owner;
  for (;;) {
    if (void *block = std::malloc(bytes))
      return block;
    std::new_handler handler = std::get_new_handler();
    if (!handler)
      throw std::bad_alloc();
    handler();
  }
}

} // namespace

void *operator new(size_t bytes) {
  size_t sizeClass = sizeClassOf(bytes);
  if (sizeClass >= tenon::tuning::FreeListSizeClassCount)
    return allocateBlock(bytes);
  FreeList &list = freeLists[sizeClass];
  if (!list.first)
    return allocateBlock(bytesOfClass(sizeClass));
  ++list.remainingCapacity;
  return std::exchange(list.first, list.first->next);
}

void operator delete(void *block) noexcept {
  std::free(block);
}

void operator delete(void *block, size_t bytes) noexcept {
  size_t sizeClass = sizeClassOf(bytes);
  if (!block || sizeClass >= tenon::tuning::FreeListSizeClassCount || freeLists[sizeClass].remainingCapacity == 0)
    return std::free(block);
  FreeList &list = freeLists[sizeClass];
  --list.remainingCapacity;
  list.first = new (block) FreeBlock{list.first};
}
