//===- StateNumbers.cpp - Numbers for the states of a graph ---------------===//

#include "tenon/Check/Runs/StateNumbers.h"

#include "llvm/Support/LEB128.h"

using namespace llvm;

namespace tenon {

StateId StateNumbers::numberOf(ArrayRef<int64_t> key) {
  constexpr size_t MaxBytesPerNumber = 10;
  SmallVector<uint8_t, 512> bytes;
  bytes.resize_for_overwrite(MaxBytesPerNumber * key.size());
  uint8_t *start = bytes.data();
  size_t length = 0;
  for (int64_t number : key)
    length += encodeSLEB128(number, start + length);
  auto [entry, isNew] = numberOfKey.try_emplace(StringRef(reinterpret_cast<const char *>(start), length), size());
  if (isNew)
    keys.push_back(&*entry);
  return entry->second;
}

StateKey StateNumbers::keyOf(StateId state) const {
  assert(keys[state] && "the state has no key");
  StringRef bytes = keys[state]->getKey();
  StateKey key;
  for (const uint8_t *byte = bytes.bytes_begin(); byte != bytes.bytes_end();)
    key.push_back(decodeSLEB128AndInc(byte, bytes.bytes_end()));
  return key;
}

} // namespace tenon
