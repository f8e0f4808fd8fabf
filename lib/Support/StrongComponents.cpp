//===- StrongComponents.cpp - The cycles of a graph -----------------------===//

#include "tenon/Support/StrongComponents.h"

#include <algorithm>

using namespace llvm;

namespace tenon {

Components findComponents(uint32_t count, function_ref<std::optional<uint32_t>(uint32_t, size_t)> edge) {
  constexpr uint32_t None = ~uint32_t(0);
  struct Frame {
    uint32_t node;
    size_t next = 0;
  };
  Components result;
  result.componentOfNode.assign(count, None);
  std::vector<uint32_t> index(count, None), low(count, 0), stack;
  std::vector<Frame> frames;
  uint32_t visited = 0;
  auto open = [&](uint32_t node) {
    index[node] = low[node] = visited++;
    stack.push_back(node);
    frames.push_back({node});
  };
  auto close = [&](uint32_t node) {
    bool trivial = stack.back() == node;
    for (size_t i = 0; trivial; ++i) {
      std::optional<uint32_t> target = edge(node, i);
      if (!target)
        break;
      trivial = *target != node;
    }
    uint32_t member;
    do {
      member = stack.back();
      stack.pop_back();
      result.componentOfNode[member] = result.count();
    } while (member != node);
    result.isTrivial.push_back(trivial);
  };
  for (uint32_t root = 0; root < count; ++root) {
    if (index[root] == None)
      open(root);
    while (!frames.empty()) {
      uint32_t node = frames.back().node;
      if (std::optional<uint32_t> target = edge(node, frames.back().next++)) {
        if (index[*target] == None)
          open(*target);
        else if (result.componentOfNode[*target] == None)
          low[node] = std::min(low[node], index[*target]);
        continue;
      }
      if (low[node] == index[node])
        close(node);
      frames.pop_back();
      if (!frames.empty())
        low[frames.back().node] = std::min(low[frames.back().node], low[node]);
    }
  }
  return result;
}

} // namespace tenon
