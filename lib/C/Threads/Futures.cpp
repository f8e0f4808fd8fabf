//===- Futures.cpp - Which threads need not move yet ----------------------===//

#include "Futures.h"

using namespace llvm;

namespace tenon::seq::threads {

uint32_t Futures::pointFor(Word row) {
  auto [entry, isNew] = pointIds.try_emplace(row, points.size());
  if (isNew)
    points.emplace_back();
  return entry->second;
}

/// Adds a use to the future of a point and of all that lead to it. Returns whether it is new.
bool Futures::spread(uint32_t point, size_t bit) {
  if (points[point].has(bit))
    return false;
  for (SmallVector<uint32_t> pending{point}; !pending.empty();) {
    Point &next = points[pending.pop_back_val()];
    if (next.has(bit))
      continue;
    if (bit >= next.future.size())
      next.future.resize(bit + 1);
    next.future.set(bit);
    append_range(pending, next.predecessors);
  }
  return true;
}

bool Futures::learn(const Outlook &outlook) {
  bool isNew = false;
  present.clear();
  // What `main` does when it has joined all threads cannot come before a step of one of them.
  bool isAlone = outlook.isMainAlone(), knowsRepeated = !std::exchange(wasAlone, isAlone);
  for (const Step &step : outlook.steps()) {
    if (step.variant == 0)
      present.push_back(pointFor(step.point));
    if (step.isRepeated && knowsRepeated)
      continue;
    uint32_t point = present.back();
    for (const Use &used : isAlone ? ArrayRef<Use>() : ArrayRef(step.uses)) {
      isNew |= spread(point, 2 * used.place);
      if (used.modes & Writes)
        isNew |= spread(point, 2 * used.place + 1);
    }
    for (Word row : step.nextPoints) {
      if (!edges.insert({step.point, row}).second)
        continue;
      uint32_t next = pointFor(row);
      points[next].predecessors.push_back(point);
      for (unsigned bit : points[next].future.set_bits())
        isNew |= spread(point, bit);
    }
  }
  return isNew;
}

/// Whether the thread at a position may ever change what these steps do, or see that they have happened.
bool Futures::mayDisturb(size_t position, ArrayRef<Step> steps) const {
  const Point &point = points[present[position]];
  for (const Step &step : steps)
    for (const Use &used : step.uses)
      if (point.has(2 * used.place + !(used.modes & Writes)))
        return true;
  return false;
}

Futures::Stubborn Futures::choose(const Outlook &outlook, bool byNumber) {
  size_t count = outlook.threadCount();
  auto moves = [](const Step &step) { return step.end == Step::End::Moves; };
  BitVector movers(count), tried(count);
  for (size_t position = 0; position < count; ++position)
    movers[position] = any_of(outlook.stepsOf(position), moves);
  Stubborn best{movers, std::nullopt};
  size_t first = 0;
  while (byNumber && first < count && outlook.stepsOf(first).front().thread > outlook.stepsOf(count - 1).front().thread)
    ++first;
  for (size_t i = 0, fewest = movers.count(); i < count && fewest > 1; ++i) {
    size_t key = (first + i) % count;
    if (!all_of(outlook.stepsOf(key), moves))
      continue;
    BitVector members(count);
    members.set(key);
    size_t moving = 1;
    for (SmallVector<size_t> pending{key}; !pending.empty() && moving < fewest;) {
      ArrayRef<Step> steps = outlook.stepsOf(pending.pop_back_val());
      for (size_t other = 0; other < count && moving < fewest; ++other) {
        if (members[other] || !mayDisturb(other, steps))
          continue;
        members.set(other);
        pending.push_back(other);
        // A set with an earlier key has all of that one's set.
        moving = tried[other] ? fewest : moving + movers.test(other);
      }
    }
    tried.set(key);
    if (moving < fewest) {
      fewest = moving;
      best = {std::move(members), key};
    }
  }
  return best;
}

} // namespace tenon::seq::threads
