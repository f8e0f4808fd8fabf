//===- ThreadSorter.cpp - Symmetry reduction by sorting threads -----------===//

#include "ThreadSorter.h"

using namespace llvm;

namespace tenon::seq::threads {

static uint64_t combineHashes(uint64_t a, uint64_t b) {
  uint64_t mix = (a * 0x9e3779b97f4a7c15U ^ b) * 0xff51afd7ed558ccdU;
  mix = (mix ^ mix >> 32) * 0xc4ceb9fe1a85ec53U;
  return mix ^ mix >> 29;
}

void ThreadSorter::clearCache() {
  lastState = 0;
  lastHashIgnoringSleep = 0;
  signatures.clear();
}

/// Returns a hash of a value that does not depend on which threads it refers to.
uint64_t ThreadSorter::hashWithoutThreadIds(Word word) {
  if (!(machine.store.contentMaskOf(word) & StateStore::ContainsThreadReference))
    return word;
  if (auto known = hashesWithoutThreadIds.find(word); known != hashesWithoutThreadIds.end())
    return known->second;
  Value value = machine.store.decode(word);
  uint64_t hash = combineHashes(value.packedKindAndBounds(), value.kind == Value::Kind::SymmetricThreadId ? word : 0);
  if (value.kind == Value::Kind::Pointer)
    hash = combineHashes(combineHashes(hash, machine.places.object(value.object()).family),
                         static_cast<uint64_t>(value.offset()));
  if (value.kind == Value::Kind::StateStoreRow)
    for (Word item : machine.store.itemsOf(word))
      hash = combineHashes(hash, hashWithoutThreadIds(item));
  return hashesWithoutThreadIds[word] = hash;
}

/// Updates the threads' signatures for a state. The time is proportional to the number of locations in which it differs
/// from the previous state.
void ThreadSorter::updateSignatures(Word state) {
  signatures.resize(machine.places.maxThreadId() + 1);
  machine.store.forEachDifference(lastState, state, [&](PlaceId id, Word old, Word now) {
    const Place &place = machine.places[id];
    if (!place.isSleepState() && !place.isSleeperCount)
      lastHashIgnoringSleep += combineHashes(id + 1, now) - combineHashes(id + 1, old);
    if (!place.owner)
      return;
    Signature &signature = signatures[place.owner];
    for (auto [word, sign] : {std::pair(old, -1), std::pair(now, 1)})
      if (word) {
        (place.isSleepState() ? signature.sleepHash : signature.hash) +=
            static_cast<uint64_t>(sign) * combineHashes(place.symmetryClass + 1, hashWithoutThreadIds(word));
        signature.threadReferenceCount +=
            machine.store.contentMaskOf(word) & StateStore::ContainsThreadReference ? sign : 0;
      }
  });
  lastState = state;
}

/// Renumbers each thread `t` to `targets[t]`.
Word ThreadSorter::permuteThreads(Word state, ArrayRef<ThreadId> targets) {
  Places &places = machine.places;
  SmallVector<StateStore::Change, 32> changes, cleared;
  for (ThreadId thread = 2; thread < targets.size(); ++thread)
    for (size_t i = 0; targets[thread] != thread && i < places.ownedBy(thread).size(); ++i) {
      PlaceId place = places.ownedBy(thread)[i];
      Word word = machine.store.valueAt(state, place);
      if (!word)
        continue;
      PlaceId other = places.correspondingPlace(place, targets[thread]);
      if (other == None)
        return state;
      changes.emplace_back(other, word);
      cleared.emplace_back(place, 0);
    }
  machine.instructionsRun += 4 * changes.size();
  append_range(changes, cleared);
  std::ranges::sort(changes, {}, [](StateStore::Change change) { return std::pair(change.first, !change.second); });
  changes.erase(std::unique(changes.begin(), changes.end(), [](auto a, auto b) { return a.first == b.first; }),
                changes.end());
  auto rename = [&](Value value) {
    if (value.kind == Value::Kind::Thread && value.bits > 1 && value.bits < std::ssize(targets))
      value.bits = targets[value.bits];
    if (value.kind != Value::Kind::Pointer)
      return value;
    const Object &object = places.object(value.object());
    if (object.kind != Object::Kind::Heap && object.thread > 1 && targets[object.thread] != object.thread) {
      ObjectId other = places.correspondingObject(value.object(), targets[object.thread]);
      places.object(other).isAddressCompared |= object.isAddressCompared;
      value.bits = Value::pointer(other, value.offset()).bits;
    }
    return value;
  };
  return machine.store.rewrite(machine.store.withChanges(state, changes), StateStore::ContainsThreadReference,
                               [&](Value value) { return machine.pieceTable().rewrite(value, rename); });
}

Word ThreadSorter::sortThreads(Word state) {
  updateSignatures(state);
  auto count = static_cast<ThreadId>(signatures.size());
  // An unused thread number has no routine, so it sorts last.
  SmallVector<std::tuple<Word, uint64_t, uint64_t>, 32> keys(count);
  for (ThreadId thread = 2; thread < count; ++thread)
    keys[thread] = {machine.store.valueAt(state, machine.places.threadPlace(thread, ThreadPlace::StartRoutine)) - 1,
                    signatures[thread].hash, signatures[thread].sleepHash};
  auto wanted = keys;
  if (count <= 2 || (sort(drop_begin(wanted, 2)), wanted == keys))
    return state;
  // Move only the threads whose sort key differs from the key that the sorted order has at their position.
  SmallVector<ThreadId, 32> targets(count), movers, vacant;
  for (ThreadId thread = 0; thread < count; ++thread) {
    targets[thread] = thread;
    if (keys[thread] != wanted[thread])
      movers.push_back(thread);
  }
  vacant = movers;
  std::ranges::sort(movers, {}, [&](ThreadId thread) { return std::pair(keys[thread], thread); });
  for (auto [mover, target] : zip(movers, vacant))
    targets[mover] = target;
  return permuteThreads(state, targets);
}

uint64_t ThreadSorter::hashIgnoringSleep(Word state) {
  updateSignatures(state);
  return lastHashIgnoringSleep;
}

std::vector<uint64_t> ThreadSorter::threadHashesIn(Word state) {
  updateSignatures(state);
  std::vector<bool> isNamed(signatures.size());
  auto note = [&](Value value) {
    if (value.kind == Value::Kind::Thread && value.bits < std::ssize(isNamed))
      isNamed[value.bits] = true;
    if (value.kind == Value::Kind::Pointer && machine.places.object(value.object()).kind != Object::Kind::Heap)
      isNamed[machine.places.object(value.object()).thread] = true;
    return value;
  };
  machine.store.rewrite(state, StateStore::ContainsThreadReference,
                        [&](Value value) { return machine.pieceTable().rewrite(value, note); });
  std::vector<uint64_t> kinds(signatures.size());
  for (auto [thread, signature] : enumerate(signatures))
    if (!isNamed[thread] && !signature.threadReferenceCount)
      kinds[thread] = signature.hash + signature.sleepHash;
  return kinds;
}

std::vector<uint32_t> countIdenticalThreadsBefore(ArrayRef<uint64_t> kinds) {
  std::vector<uint32_t> twins(kinds.size());
  for (ThreadId thread = 3; thread < twins.size(); ++thread)
    if (kinds[thread] && kinds[thread] == kinds[thread - 1])
      twins[thread] = twins[thread - 1] + 1;
  return twins;
}

} // namespace tenon::seq::threads
