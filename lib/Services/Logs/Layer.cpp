//===- Layer.cpp - The states at one position of a log --------------------===//

#include "Layer.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/Endian.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::logs {

static constexpr char LongNumberTag = static_cast<char>(INT8_MIN), ZeroRunTag = static_cast<char>(INT8_MIN + 1);
static constexpr size_t MaxPackedNumberBytes = 1 + sizeof(int64_t);

/// Writes a number to `out`, and returns the end. A small number takes one byte, and any other takes nine.
static inline char *packNumber(int64_t number, char *out) {
  if (number > INT8_MIN + 1 && number <= INT8_MAX) {
    *out = static_cast<char>(number);
    return out + 1;
  }
  *out = LongNumberTag;
  std::memcpy(out + 1, &number, sizeof number);
  return out + MaxPackedNumberBytes;
}

StateKeyBuilder::StateKeyBuilder(const Rules &table, const BitVector &keptSlots, bool endsCount)
    : firstExtraSlot(table.slots.size()) {
  for (auto [number, component] : enumerate(table.components)) {
    bool isWatched = keptSlots[number] || keptSlots.find_first_in(table.slots.slotOf(component.firstVariable),
                                                                  table.slots.slotOf(component.endVariable)) >= 0;
    bool mayRetire =
        !endsCount && !isWatched && any_of(component.locations, std::mem_fn(&Rules::LocationInfo::hasEnded));
    std::vector<LocationInfo> &locations = locationsOfComponent.emplace_back();
    for (const Rules::LocationInfo &at : component.locations) {
      LocationInfo &own = locations.emplace_back(LocationInfo{{static_cast<unsigned>(number)}, false, at.hasEnded});
      for (VariableId id = component.firstVariable; id < component.endVariable; ++id)
        for (unsigned slot = table.slots.slotOf(id); slot < table.slots.slotOf(id + 1); ++slot)
          if (at.liveVariableMask[id - component.firstVariable] || keptSlots[slot])
            own.keySlots.push_back(slot);
      own.isRetired = mayRetire && at.hasNoMoreEvents && own.keySlots.size() * MaxPackedNumberBytes <= UINT16_MAX;
    }
  }
}

/// Packs the components that may still take part in events first, and the others (the retired ones) after them. Each
/// retired component is prefixed by its length in bytes, which is 0 if it has ended.
void StateKeyBuilder::buildKey(const Row &row, StateKey &key) {
  activePartBuffer.resize(row.size() * MaxPackedNumberBytes);
  retiredPartBuffer.resize(row.size() * (MaxPackedNumberBytes + sizeof(uint16_t)));
  char *active = activePartBuffer.data(), *retired = retiredPartBuffer.data();
  const int64_t *values = row.data();
  key.endedComponentMask = 0;
  for (size_t i = 0, count = locationsOfComponent.size(); i < count; ++i) {
    const LocationInfo &at = locationsOfComponent[i][values[i]];
    if (!at.isRetired) {
      for (unsigned slot : at.keySlots)
        active = packNumber(values[slot], active);
      continue;
    }
    active = packNumber(-1, active);
    char *start = retired += sizeof(uint16_t);
    if (at.hasEnded)
      key.endedComponentMask |= uint64_t(1) << i % 64;
    else
      for (unsigned slot : at.keySlots)
        retired = packNumber(values[slot], retired);
    support::endian::write16le(start - sizeof(uint16_t), retired - start);
  }
  for (size_t slot = firstExtraSlot; slot < row.size(); ++slot)
    active = packNumber(values[slot], active);
  key.bytes.assign(activePartBuffer.data(), active);
  key.retiredPartOffset = key.bytes.size();
  key.bytes.append(retiredPartBuffer.data(), retired);
}

/// Stores the state vector in packed form. A run of zeros, such as the unused part of a list, takes two bytes.
Node::Node(const Row &row) : slotCount(row.size()) {
  char bytes[4096], *out = bytes;
  for (const int64_t *next = row.data(), *end = next + row.size(); next != end;) {
    if (*next != 0 || next + 1 == end || next[1] != 0) {
      out = packNumber(*next++, out);
    } else {
      const int64_t *last = next + std::min<ptrdiff_t>(end - next, UINT8_MAX);
      last = std::find_if(next, last, [](int64_t number) { return number != 0; });
      *out++ = ZeroRunTag;
      *out++ = static_cast<char>(last - std::exchange(next, last));
    }
    if (next == end || out > std::end(bytes) - MaxPackedNumberBytes)
      packedRow.append(bytes, std::exchange(out, bytes));
  }
}

/// Releases the ancestors iteratively, since recursion would overflow the stack on a long run.
Node::~Node() {
  while (parent && parent->UseCount() == 1)
    parent = NodeRef(std::move(parent->parent));
}

void Node::unpack(Row &row) const {
  row.clear();
  row.resize(slotCount);
  int64_t *number = row.data();
  for (const char *in = packedRow.begin(), *end = packedRow.end(); in != end;)
    if (*in == ZeroRunTag) {
      number += static_cast<uint8_t>(in[1]);
      in += 2;
    } else if (*in == LongNumberTag) {
      std::memcpy(number++, in + 1, sizeof(int64_t));
      in += MaxPackedNumberBytes;
    } else {
      *number++ = int64_t{static_cast<int8_t>(*in++)};
    }
}

/// Copies a node and up to `length` of its ancestors, so that they survive when the search discards old nodes.
static NodeRef copyWithAncestors(const Node &node, unsigned length) {
  auto copy = makeIntrusiveRefCnt<Node>(node);
  if (node.parent)
    copy->parent = length == 0 ? nullptr : copyWithAncestors(*node.parent, length - 1);
  return copy;
}

void Node::recordViolation() {
  constexpr unsigned ShownStepsBeforeViolation = 32;
  if (!violationNode)
    violationNode =
        parent && parent->violationNode ? parent->violationNode : copyWithAncestors(*this, ShownStepsBeforeViolation);
}

static bool isSubsumedBy(const StateKey &key, const StateKey &other) {
  StringRef own = key.bytes.substr(key.retiredPartOffset), theirs = other.bytes.substr(key.retiredPartOffset);
  auto take = [](StringRef &bytes) {
    size_t size = sizeof(uint16_t) + support::endian::read16le(bytes.data());
    return std::exchange(bytes, bytes.substr(size)).slice(sizeof(uint16_t), size);
  };
  while (!own.empty() && !theirs.empty())
    if (StringRef mine = take(own), its = take(theirs); !mine.empty() && mine != its)
      return false;
  return true;
}

bool Layer::hasSubsumingState(const StateKey &key) const {
  auto candidates = key.endedComponentMask == 0
                        ? keysByActivePart.end()
                        : keysByActivePart.find(CachedHashStringRef(key.bytes.substr(0, key.retiredPartOffset)));
  if (candidates == keysByActivePart.end())
    return false;
  return any_of(ArrayRef(candidates->second).take_front(tuning::MaxLogSubsumptionCandidates),
                [&](const auto &candidate) {
                  return (candidate.first & ~key.endedComponentMask) == 0 && candidate.second != &key &&
                         isSubsumedBy(key, *candidate.second);
                });
}

void Layer::add(NodeRef node) {
  const StateKey &key = node->key;
  keys.insert(CachedHashStringRef(key.bytes));
  if (key.retiredPartOffset < key.bytes.size())
    keysByActivePart[CachedHashStringRef(key.bytes.substr(0, key.retiredPartOffset))].emplace_back(
        key.endedComponentMask, &key);
  queue.emplace_back(node->queueDelay, nodes.size());
  std::push_heap(queue.begin(), queue.end(), std::greater<>());
  nodes.push_back(std::move(node));
}

uint32_t Layer::countSameLocations(ArrayRef<int64_t> locations) {
  ArrayRef bytes(reinterpret_cast<const uint8_t *>(locations.data()), locations.size() * sizeof(int64_t));
  return sameLocationCount[xxh3_64bits(bytes) >>
                           1]++; // The shift avoids the two greatest keys, which DenseMap reserves.
}

Node &Layer::popNextNode() {
  std::pop_heap(queue.begin(), queue.end(), std::greater<>());
  return *nodes[queue.pop_back_val().second];
}

} // namespace tenon::logs
