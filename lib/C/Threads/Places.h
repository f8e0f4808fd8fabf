//===- Places.h - Objects and memory locations of a search ----------------===//
//
// An object is identified by which thread created it and where, not when. So threads that allocate in either order
// reach the same state. The IDs are the same in all states, and are created on first use.
//
// A *place* is a location that a state maps to a value. It covers the bytes of the first access to them. Later accesses
// may cover several places, or read a part of one. Only a write to a part needs smaller places, and then the search
// restarts. So a write and another access share a place exactly if they share a byte.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_PLACES_H
#define TENON_LIB_C_THREADS_PLACES_H

#include "StateStore.h"

#include "tenon/C/Machine/Bytecode.h"

#include <deque>

namespace tenon::seq::threads {

struct Object {
  enum class Kind : uint8_t { Global, ThreadLocal, Stack, Heap };
  Kind kind = Kind::Global;
  ThreadId thread = 0;
  VarId variable = None;
  uint32_t family = 0; ///< The objects of one variable, or blocks of one type, which are all divided into places alike.
  uint32_t number = 0; ///< The call depth of a local, or the index of a block within its family and thread.
  TypeId layout = None;
  int64_t alignment = 1;          ///< The alignment of a heap block.
  bool isAddressCompared = false; ///< True if its address has been compared with that of another object.
  bool hasEscapedThread =
      false; ///< With symmetry reduction, true if a pointer to it has left the registers of one thread.
  std::vector<PlaceId> places = {};
  /// The place that tracks a non-global object's lifetime: each access reads it, and its destruction writes it. It
  /// holds a Shape while a stack or heap object is live.
  PlaceId life = None;
};

/// The size of a live object, and what its bytes hold until they are written.
struct Shape {
  int64_t bytes = 0, byte = NoByte;
  int64_t allocationForm = 0; ///< The allocation form of a heap block (see ObjectFacts).

  static Shape of(Value value) { return {value.bits >> 12, value.bits & 0x1ff, value.bits >> 9 & 7}; }
  Value value() const { return {bytes << 12 | allocationForm << 9 | byte}; }
};

/// The places that the machine keeps for each thread.
enum class ThreadPlace : uint8_t {
  Frames,     ///< The thread's calls and registers. Unset from its end until it is joined.
  Rest,       ///< A pointer to the object that the thread sleeps on, or else a seq::Rest.
  SleepMutex, ///< The mutex that the thread sleeps with.
  Inside,     ///< The object it slept on, until it leaves that wait. Only if the machine tracks waiters.
  Locks,      ///< The number of locks it holds, if an observer needs that.
  // The remaining places exist only with symmetry reduction.
  Routine, ///< Its start routine, plus 1.
  HasEnded,
  IsDetached,
  Unjoined, ///< A bit for each start routine of whose threads it has joined some, but not all.
};
constexpr size_t PlacesPerThread = static_cast<size_t>(ThreadPlace::Unjoined) + 1;

/// The places that the machine keeps once for all threads. The first two only make steps depend on each other.
enum class Shared : uint8_t { Threads, Heap, AddressOrder, Clock, ThreadArguments, SharedIterations };

/// One of the pointers that the symmetric threads of a routine are started with.
struct AbstractedArgument {
  FunctionId routine = None;
  Word pointer = 0;
  friend bool operator==(AbstractedArgument, AbstractedArgument) = default;
};

struct Place {
  static constexpr int64_t Life = -1, FirstFree = -2;
  ObjectId object = 0; ///< The object, or 0 for the machine's own bookkeeping.
  /// The byte offset, or Life, or FirstFree: a place in a family's first block that holds the lowest unused block
  /// number.
  int64_t offset = 0;
  unsigned size = 0;
  bool isRacy = false;              ///< True if two threads have raced for it, so that each access ends a step.
  bool isHidden = false;            ///< True for a part of a lock or similar object, or a library variable.
  bool isUsedByOthers = false;      ///< True if a thread other than its owner has used it.
  bool countsSleepers = false;      ///< True if a proof that prefers sleepers has seen one at this condition variable.
  ThreadId owner = 0;               ///< The thread that it belongs to, and moves with when threads are permuted.
  uint32_t role = 0;                ///< Corresponding places of different owners have the same role.
  Value initial = {};               ///< Its initial value, in a global or thread-local variable.
  AbstractedArgument argument = {}; ///< The first thread argument through which it was read.

  /// Returns true if the place records where a thread sleeps, or with which mutex.
  bool isSleepState() const {
    return !object && (offset == static_cast<int64_t>(ThreadPlace::Rest) ||
                       offset == static_cast<int64_t>(ThreadPlace::SleepMutex));
  }
};

class Places {
public:
  Places(const Program &program, const Bytecode &code, PieceTable &pieces);

  /// Returns the object of a variable, for a thread at this call depth.
  ObjectId variable(VarId id, ThreadId thread, size_t depth);
  /// Returns the family of a heap block. Blocks with no type but `char` are distinguished by their size and by the
  /// user's instruction that allocates them.
  uint32_t familyOfBlocks(TypeId element, int64_t bytes, int64_t alignment, Address site);
  ObjectId block(ThreadId thread, uint32_t family, uint32_t number);
  Object &object(ObjectId id) { return objects[id]; }
  const Object &object(ObjectId id) const { return objects[id]; }
  llvm::ArrayRef<ObjectId> localsOf(ThreadId thread) const { return threads[thread].locals; }

  /// Returns the place that contains the byte at a pointer. If there is none, creates one there with at most `most`
  /// bytes.
  PlaceId placeCovering(Value pointer, int64_t most) {
    RecentPlace &recent = recentPlaces[static_cast<uint64_t>(pointer.bits) * 0x9e3779b97f4a7c15U >> (64 - RecentBits)];
    if (recent.byte != pointer.bits)
      recent = {pointer.bits, findOrAdd(pointer, most)};
    return recent.place;
  }
  /// Returns the start and end of the place that contains a byte, or else of the scalar that the object's type has
  /// there, if any.
  std::optional<std::pair<int64_t, int64_t>> placeExtentAt(Value pointer) const;
  /// Discards the places of the object's family, and ensures that no new one spans this offset. All states are then
  /// invalid.
  void splitPlacesAt(ObjectId id, int64_t offset);

  PlaceId firstFree(ObjectId firstBlock);
  PlaceId own(ThreadId thread, ThreadPlace which) {
    return thread < threads.size() && threads[thread].kept[size_t(which)] != None ? threads[thread].kept[size_t(which)]
                                                                                  : addThreadPlace(thread, which);
  }
  PlaceId frames(ThreadId thread) { return own(thread, ThreadPlace::Frames); }
  /// Returns a bookkeeping place. `ThreadArguments` has one for each routine, and `SharedIterations` one for each loop.
  PlaceId shared(Shared which, uint32_t number = 0);

  llvm::ArrayRef<PlaceId> ownedBy(ThreadId thread) const { return threads[thread].owned; }
  /// Returns the corresponding place of another thread, or None if its object is divided differently.
  PlaceId counterpart(PlaceId id, ThreadId thread);
  ObjectId counterpartOfObject(ObjectId id, ThreadId thread);

  Place &operator[](PlaceId id) { return all[id]; }
  const Place &operator[](PlaceId id) const { return all[id]; }
  size_t size() const { return all.size(); }
  /// Returns the largest thread number in any state.
  ThreadId lastThread() const { return static_cast<ThreadId>(threads.size() - 1); }

private:
  struct Thread {
    std::array<PlaceId, PlacesPerThread> kept;
    std::vector<ObjectId> locals = {};
    std::vector<PlaceId> owned = {};
    Thread() { kept.fill(None); }
  };
  struct Family {
    TypeId layout = None;
    int64_t alignment = 1;
    int64_t splitGranularity = MaxValueBytes; ///< No place spans a multiple of this offset.
  };

  /// The size of a cache of recent places, in index bits. Nearly all accesses of a search go to the same few bytes.
  static constexpr unsigned RecentBits = 9;
  struct RecentPlace {
    int64_t byte = 0; ///< The bits of a pointer to the byte.
    PlaceId place = None;
  };

  ObjectId find(Object wanted);
  PlaceId findOrAdd(Value pointer, int64_t most);
  PlaceId add(Place place, uint32_t depth, int64_t offsetInRole);
  PlaceId addThreadPlace(ThreadId thread, ThreadPlace which);
  PlaceId addBytes(Value pointer, unsigned size);
  PlaceId existing(Value pointer) const;
  Value initialValue(VarId variable, int64_t offset, unsigned size);

  const Program &program;
  const Bytecode &code;
  PieceTable &pieces;
  std::deque<Object> objects;
  std::vector<Place> all;
  std::vector<Thread> threads = std::vector<Thread>(1);
  std::vector<Family> families; ///< The families of the variables come first.
  llvm::DenseMap<std::tuple<TypeId, int64_t, int64_t, Address>, uint32_t> familyIds;
  llvm::DenseMap<std::tuple<ThreadId, uint32_t, uint32_t>, ObjectId> objectIds;
  /// Keyed by the bits of a pointer to their first byte. The hash of a signed key would ignore the object.
  llvm::DenseMap<uint64_t, PlaceId> placeIds;
  std::vector<RecentPlace> recentPlaces = std::vector<RecentPlace>(1 << RecentBits);
  llvm::DenseMap<std::pair<unsigned, uint32_t>, PlaceId> sharedIds;
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, int64_t>, uint32_t> roles;
  uint32_t roleCount = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACES_H
