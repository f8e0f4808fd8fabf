//===- TreeStore.cpp - States as trees with shared nodes ------------------===//

#include "StateStore.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon::detail {

VectorTree::VectorTree(unsigned wordsPerState, unsigned workerCount) : words(wordsPerState), workers(workerCount) {
  for (unsigned i = 0; i + 2 < 2 * words; ++i)
    parts.push_back(std::make_unique<StateTable<1>>(1, workers));
}

const uint64_t *VectorTree::Worker::unfold(uint64_t key) {
  isBlank = false;
  for (size_t node = loaded.size() + 1; node-- > tree.words;) {
    if (node < loaded.size())
      key = *tree.parts[node]->vector(loaded[node]);
    size_t child = 2 * (node - tree.words);
    loaded[child] = static_cast<uint32_t>(key);
    loaded[child + 1] = static_cast<uint32_t>(key >> 32);
  }
  for (size_t w = 0; w < tree.words; ++w)
    vectorWords[w] = *tree.parts[w]->vector(loaded[w]);
  return vectorWords.data();
}

/// Only the parts in which the vector differs from the loaded one are looked up.
Room VectorTree::Worker::compress(const uint64_t *vector, uint64_t &key, const Budget &budget) {
  auto intern = [&](size_t part, uint64_t content) {
    StateTable<1> &table = *tree.parts[part];
    own[part] = table.find(&content);
    if (own[part] != ErrorState)
      return Room::Enough;
    uint64_t hash = table.hash(&content);
    Room room = table.reserve(number, 1, budget);
    if (room == Room::Enough)
      own[part] = table.insertFrom(table.home(hash), hash, &content, number);
    return room;
  };
  for (size_t w = 0; w < tree.words; ++w) {
    own[w] = loaded[w];
    if (isBlank || vector[w] != vectorWords[w])
      if (Room room = intern(w, vector[w]); room != Room::Enough)
        return room;
  }
  for (size_t node = tree.words; node <= own.size(); ++node) {
    size_t child = 2 * (node - tree.words);
    key = own[child] | uint64_t(own[child + 1]) << 32;
    if (node == own.size())
      break;
    own[node] = loaded[node];
    if (isBlank || own[child] != loaded[child] || own[child + 1] != loaded[child + 1])
      if (Room room = intern(node, key); room != Room::Enough)
        return room;
  }
  return Room::Enough;
}

/// After growth the call is repeated and goes on where it stopped.
Room VectorTree::Worker::stage(SuccessorBuffer &buffer, size_t first, const Budget &budget) {
  for (size_t i = std::max(first, keys.size()); i < buffer.size(); ++i) {
    uint64_t key = 0;
    if (!buffer.isError(i))
      if (Room room = compress(buffer.vector(i), key, budget); room != Room::Enough)
        return room;
    keys.push_back(key);
  }
  return Room::Enough;
}

size_t VectorTree::bytes() const {
  size_t total = 0;
  for (const auto &part : parts)
    total += part->bytes();
  return total;
}

/// Each table is filled again before the next is emptied, so that a trace can be found after memory has run out.
bool VectorTree::grow(const Budget &budget) {
  for (const auto &part : parts) {
    if (!part->wantsGrowth())
      continue;
    if (!part->beginGrowth(budget))
      return false;
    for (unsigned k = 0; k < workers; ++k)
      whole &= part->growShare(k, budget);
  }
  return true;
}

} // namespace tenon::detail
