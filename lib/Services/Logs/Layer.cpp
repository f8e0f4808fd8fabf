//===- Layer.cpp - The states at one position of a log --------------------===//

#include "Layer.h"

#include "llvm/Support/Endian.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::logs {

static constexpr char LongNumber = static_cast<char>(INT8_MIN), Zeros = static_cast<char>(INT8_MIN + 1);
static constexpr size_t NumberBytes = 1 + sizeof(int64_t);

/// Writes a number to `out`, and returns the end. A small number takes one byte, and any other takes nine.
static inline char *packNumber(int64_t number, char *out) {
  if (number > INT8_MIN + 1 && number <= INT8_MAX) {
    *out = static_cast<char>(number);
    return out + 1;
  }
  *out = LongNumber;
  std::memcpy(out + 1, &number, sizeof number);
  return out + NumberBytes;
}

StateKeyBuilder::StateKeyBuilder(const Rules &table, const BitVector &keptSlots, bool endsCount)
    : others(table.slots.size()) {
  for (auto [number, component] : enumerate(table.components)) {
    bool isWatched = keptSlots[number] || keptSlots.find_first_in(table.slots.slotOf(component.first),
                                                                  table.slots.slotOf(component.end)) >= 0;
    bool mayRetire = !endsCount && !isWatched && any_of(component.at, std::mem_fn(&Rules::LocationInfo::hasEnded));
    std::vector<LocationInfo> &locations = components.emplace_back();
    for (const Rules::LocationInfo &at : component.at) {
      LocationInfo &own = locations.emplace_back(LocationInfo{{static_cast<unsigned>(number)}, false, at.hasEnded});
      for (VariableId id = component.first; id < component.end; ++id)
        for (unsigned slot = table.slots.slotOf(id); slot < table.slots.slotOf(id + 1); ++slot)
          if (at.live[id - component.first] || keptSlots[slot])
            own.slots.push_back(slot);
      own.isRetired = mayRetire && at.isRetired && own.slots.size() * NumberBytes <= UINT16_MAX;
    }
  }
}

/// Packs the components that may still take part in events first, and the others (the retired ones) after them. Each
/// retired component is prefixed by its length in bytes, which is 0 if it has ended.
void StateKeyBuilder::make(const Row &row, StateKey &key) {
  activeBytes.resize(row.size() * NumberBytes);
  tail.resize(row.size() * (NumberBytes + sizeof(uint16_t)));
  char *active = activeBytes.data(), *retired = tail.data();
  const int64_t *values = row.data();
  key.endedMask = 0;
  for (size_t i = 0, count = components.size(); i < count; ++i) {
    const LocationInfo &at = components[i][values[i]];
    if (!at.isRetired) {
      for (unsigned slot : at.slots)
        active = packNumber(values[slot], active);
      continue;
    }
    active = packNumber(-1, active);
    char *start = retired += sizeof(uint16_t);
    if (at.hasEnded)
      key.endedMask |= uint64_t(1) << i % 64;
    else
      for (unsigned slot : at.slots)
        retired = packNumber(values[slot], retired);
    support::endian::write16le(start - sizeof(uint16_t), retired - start);
  }
  for (size_t slot = others; slot < row.size(); ++slot)
    active = packNumber(values[slot], active);
  key.bytes.assign(activeBytes.data(), active);
  key.activeBytes = key.bytes.size();
  key.bytes.append(tail.data(), retired);
}

/// Stores the state vector in packed form. A run of zeros, such as the unused part of a list, takes two bytes.
Node::Node(const Row &row) : width(row.size()) {
  char bytes[4096], *out = bytes;
  for (const int64_t *next = row.data(), *end = next + row.size(); next != end;) {
    if (*next != 0 || next + 1 == end || next[1] != 0) {
      out = packNumber(*next++, out);
    } else {
      const int64_t *last = next + std::min<ptrdiff_t>(end - next, UINT8_MAX);
      last = std::find_if(next, last, [](int64_t number) { return number != 0; });
      *out++ = Zeros;
      *out++ = static_cast<char>(last - std::exchange(next, last));
    }
    if (next == end || out > std::end(bytes) - NumberBytes)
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
  row.resize(width);
  int64_t *number = row.data();
  for (const char *in = packedRow.begin(), *end = packedRow.end(); in != end;)
    if (*in == Zeros) {
      number += static_cast<uint8_t>(in[1]);
      in += 2;
    } else if (*in == LongNumber) {
      std::memcpy(number++, in + 1, sizeof(int64_t));
      in += NumberBytes;
    } else {
      *number++ = int64_t{static_cast<int8_t>(*in++)};
    }
}

/// Copies a node and up to `length` of its ancestors, so that they survive when the search discards old nodes.
static NodeRef copyOfPast(const Node &node, unsigned length) {
  auto copy = makeIntrusiveRefCnt<Node>(node);
  if (node.parent)
    copy->parent = length == 0 ? nullptr : copyOfPast(*node.parent, length - 1);
  return copy;
}

void Node::noteViolation() {
  constexpr unsigned StepsBeforeBreach = 32;
  if (!violationNode)
    violationNode = parent && parent->violationNode ? parent->violationNode : copyOfPast(*this, StepsBeforeBreach);
}

static bool isSubsumedBy(const StateKey &key, const StateKey &other) {
  StringRef own = key.bytes.substr(key.activeBytes), theirs = other.bytes.substr(key.activeBytes);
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
  constexpr size_t MaxRivals = 4096;
  auto rivals = key.endedMask == 0 ? byActivePart.end()
                                   : byActivePart.find(CachedHashStringRef(key.bytes.substr(0, key.activeBytes)));
  if (rivals == byActivePart.end())
    return false;
  return any_of(ArrayRef(rivals->second).take_front(MaxRivals), [&](const auto &rival) {
    return (rival.first & ~key.endedMask) == 0 && rival.second != &key && isSubsumedBy(key, *rival.second);
  });
}

void Layer::add(NodeRef node) {
  const StateKey &key = node->key;
  keys.insert(CachedHashStringRef(key.bytes));
  if (key.activeBytes < key.bytes.size())
    byActivePart[CachedHashStringRef(key.bytes.substr(0, key.activeBytes))].emplace_back(key.endedMask, &key);
  queue.emplace_back(node->queueDelay, nodes.size());
  std::push_heap(queue.begin(), queue.end(), std::greater<>());
  nodes.push_back(std::move(node));
}

uint32_t Layer::countSameLocations(ArrayRef<int64_t> locations) {
  ArrayRef bytes(reinterpret_cast<const uint8_t *>(locations.data()), locations.size() * sizeof(int64_t));
  return sameLocationCount[xxh3_64bits(bytes) >>
                           1]++; // The shift avoids the two greatest keys, which DenseMap reserves.
}

Node &Layer::takeNext() {
  std::pop_heap(queue.begin(), queue.end(), std::greater<>());
  return *nodes[queue.pop_back_val().second];
}

} // namespace tenon::logs
