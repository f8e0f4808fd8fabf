//===- BitSelection.cpp - Some bits of a state, as a key ------------------===//

#include "BitSelection.h"

namespace tenon {

bool BitSelection<0>::add(llvm::ArrayRef<uint64_t> bits) {
  bool isWider = false;
  for (size_t w = 0; w < mask.size(); ++w) {
    isWider |= (bits[w] & ~mask[w]) != 0;
    mask[w] |= bits[w];
  }
  if (!isWider)
    return false;
  pieces.clear();
  key.clear();
  uint64_t taken = UINT64_MAX;
  for (uint32_t w = 0; w < mask.size(); ++w) {
    if (mask[w] == 0)
      continue;
    uint8_t rotation = 0;
    while (rotation < 64 && (std::rotl(mask[w], rotation) & taken) != 0)
      ++rotation;
    if (rotation < 64) {
      pieces.back().endsWord = false;
    } else {
      key.push_back(0);
      taken = rotation = 0;
    }
    taken |= std::rotl(mask[w], rotation);
    pieces.push_back({mask[w], w, rotation, /*endsWord=*/true});
  }
  return true;
}

} // namespace tenon
