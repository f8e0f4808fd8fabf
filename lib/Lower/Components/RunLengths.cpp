//===- RunLengths.cpp - Run-length encoding of rows of values -------------===//

#include "RunLengths.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/LEB128.h"

using namespace llvm;

namespace tenon {

/// Returns the number of equal values at the front of a nonempty row.
static size_t lengthOfRun(ValueRow row) {
  size_t length = 1;
  while (length + tuning::RunLengthScanBlockSize <= row.size() && row[length] == row.front() &&
         row.slice(length - 1, tuning::RunLengthScanBlockSize) == row.slice(length, tuning::RunLengthScanBlockSize))
    length += tuning::RunLengthScanBlockSize;
  while (length < row.size() && row[length] == row.front())
    ++length;
  return length;
}

void encodeRunLengths(ValueRow row, std::string &bytes) {
  constexpr size_t MaxLeb128Bytes = 10;
  while (!row.empty()) {
    size_t length = lengthOfRun(row);
    uint8_t run[2 * MaxLeb128Bytes];
    unsigned size = encodeSLEB128(row.front(), run);
    size += encodeULEB128(length, run + size);
    bytes.append(reinterpret_cast<const char *>(run), size);
    row = row.drop_front(length);
  }
}

void decodeRunLengths(StringRef bytes, MutableArrayRef<int64_t> row) {
  for (const uint8_t *next = bytes.bytes_begin(); !row.empty();) {
    int64_t number = decodeSLEB128AndInc(next, bytes.bytes_end());
    auto length = static_cast<size_t>(decodeULEB128AndInc(next, bytes.bytes_end()));
    std::fill_n(row.begin(), length, number);
    row = row.drop_front(length);
  }
}

bool isWithin(ValueRow row, SmallDomain domain) {
  for (; !row.empty(); row = row.drop_front(lengthOfRun(row)))
    if (row.front() < domain.low || row.front() > domain.high)
      return false;
  return true;
}

} // namespace tenon
