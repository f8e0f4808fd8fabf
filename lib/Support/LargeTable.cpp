//===- LargeTable.cpp - Vectors in large pages ----------------------------===//

#include "tenon/Support/LargeTable.h"

#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/Support/ErrorHandling.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

void *TableMemory::allocate(size_t bytes) {
  void *start = bytes < LargePage ? ::operator new(bytes) : allocatePages(alignTo(bytes, SmallPage));
  if (!start)
    report_bad_alloc_error("no room for a large table");
  return start;
}

void TableMemory::release(void *start, size_t bytes) {
  if (bytes < LargePage)
    ::operator delete(start);
  else
    releasePages(start, alignTo(bytes, SmallPage));
}

} // namespace tenon
