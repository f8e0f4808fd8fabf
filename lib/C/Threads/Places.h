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
#include "tenon/Support/Tuning.h"

#include <deque>

namespace tenon::seq::threads {

struct Object {
  enum class Kind : uint8_t { Global, ThreadLocal, Stack, Heap };
  Kind kind = Kind::Global;
  ThreadId thread = 0;
  VarId variable = None;
  uint32_t family = 0; ///< Groups the objects of one variable, or the heap blocks of one type. All objects of a family
                       ///< are divided into places alike.
  uint32_t depthOrBlockIndex = 0; ///< The call depth of a local, or the index of a block within its family and thread.
  TypeId layout = None;
  int64_t alignment = 1;          ///< The alignment of a heap block.
  bool isAddressCompared = false; ///< True if the object's address has been compared with that of another object.
  bool hasEscapedThread =
      false; ///< With symmetry reduction, true if a pointer to the object has left the registers of one thread.
  std::vector<PlaceId> places = {};
  /// The pseudo-location that tracks a non-global object's lifetime: each access to the object reads it, and the
  /// object's destruction writes it. It holds an ObjectHeader while a stack or heap object is live.
  PlaceId lifetimePlace = None;
};

/// The size of a live object, and what its bytes hold until they are written.
struct ObjectHeader {
  int64_t sizeInBytes = 0, fillByte = UninitializedByte;
  int64_t allocationForm = 0; ///< How a heap block was allocated: by `malloc`, `new` or `new[]` (see AllocationForm).

  static ObjectHeader decode(Value value) { return {value.bits >> 12, value.bits & 0x1ff, value.bits >> 9 & 7}; }
  Value encode() const { return {sizeInBytes << 12 | allocationForm << 9 | fillByte}; }
};

/// The bookkeeping variables that a state has for each thread.
enum class ThreadPlace : uint8_t {
  Frames,     ///< The thread's calls and registers. Unset from its end until it is joined.
  SleepState, ///< A pointer to the object that the thread sleeps on, such as a condition variable, or else how the
              ///< thread was woken (a seq::SleepState).
  SleepMutex, ///< The mutex that the thread has released in order to sleep on a condition variable.
  UnfinishedWaitObject, ///< The object that the thread slept on, until the thread returns from that wait. Set only with
                        ///< StepMachine::tracksWaiters.
  HeldLockCount,        ///< The number of locks that the thread holds. Counted only with StepMachine::onLockRisk.
  // The remaining variables exist only with symmetry reduction.
  StartRoutine, ///< The ID of the thread's start routine, plus 1.
  HasEnded,
  IsDetached,
  PartlyJoinedRoutines, ///< A bit mask of the start routines for which this thread has joined some of their threads,
                        ///< but not all.
};
constexpr size_t PlacesPerThread = static_cast<size_t>(ThreadPlace::PartlyJoinedRoutines) + 1;

/// The bookkeeping variables that all threads share. `Threads` and `Heap` hold no value, and only make the steps that
/// access them dependent.
enum class SharedPlace : uint8_t { Threads, Heap, AddressOrder, Clock, ThreadArguments, SharedIterations };

/// A pointer that some thread with this start routine got as its argument. Symmetry reduction abstracts from which
/// thread got it.
struct AbstractedArgument {
  FunctionId routine = None;
  Word pointer = 0;
  friend bool operator==(AbstractedArgument, AbstractedArgument) = default;
};

struct Place {
  static constexpr int64_t LifetimeOffset = -1, FreeBlockOffset = -2;
  ObjectId object = 0; ///< The object, or 0 for the machine's own bookkeeping.
  /// The byte offset in the object, or one of two special values. LifetimeOffset marks Object::lifetimePlace.
  /// FreeBlockOffset marks the place, in a family's first heap block, that holds the lowest unused block number.
  int64_t offset = 0;
  unsigned size = 0;
  bool isRacy = false; ///< True if two threads have raced on this location, so that each access to it ends a step.
  bool isLibraryInternal = false;    ///< True for a part of a lock or similar object, or a library variable.
  bool isUsedByOtherThreads = false; ///< True if a thread other than the one that created the object has accessed this
                                     ///< location. For a global, any thread counts.
  bool isSleeperCount = false; ///< True if this is the sleeper count of a condition variable on which a thread has
                               ///< slept. Set only with sleeper subsumption.
  ThreadId owner = 0; ///< The thread that this location moves with when symmetry reduction permutes the threads, or 0.
  uint32_t symmetryClass =
      0; ///< An ID that corresponding locations of different threads share, such as their copies of one local variable.
  Value initialValue = {}; ///< The initial value, if the location is in a global or thread-local variable.
  AbstractedArgument firstThreadArgument =
      {}; ///< The first abstracted thread argument through which this location was read.

  /// Returns true if the place records where a thread sleeps, or with which mutex.
  bool isSleepState() const {
    return !object && (offset == static_cast<int64_t>(ThreadPlace::SleepState) ||
                       offset == static_cast<int64_t>(ThreadPlace::SleepMutex));
  }
};

class Places {
public:
  Places(const Program &program, const Bytecode &code, PieceTable &pieces);

  /// Returns the object of a variable, for a thread at this call depth.
  ObjectId objectOfVariable(VarId id, ThreadId thread, size_t depth);
  /// Returns the ID of the group of heap blocks with this element type and alignment. Blocks with no type but `char`
  /// are also grouped by their size and by the user's instruction that allocates them.
  uint32_t familyOfBlocks(TypeId element, int64_t bytes, int64_t alignment, Address site);
  ObjectId objectOfHeapBlock(ThreadId thread, uint32_t family, uint32_t number);
  Object &object(ObjectId id) { return objects[id]; }
  const Object &object(ObjectId id) const { return objects[id]; }
  llvm::ArrayRef<ObjectId> localsOf(ThreadId thread) const { return threads[thread].locals; }

  /// Returns the place that contains the byte at a pointer. If there is none, creates one there with at most `most`
  /// bytes.
  PlaceId placeCovering(Value pointer, int64_t most) {
    RecentPlace &recent =
        recentPlaces[static_cast<uint64_t>(pointer.bits) * 0x9e3779b97f4a7c15U >> (64 - tuning::RecentPlaceCacheBits)];
    if (recent.pointerBits != pointer.bits)
      recent = {pointer.bits, findOrAddPlace(pointer, most)};
    return recent.place;
  }
  /// Returns the start and end offsets of the place that contains the byte at `pointer`. If no place does yet, returns
  /// those of the scalar that the object's type has there, if any.
  std::optional<std::pair<int64_t, int64_t>> placeExtentAt(Value pointer) const;
  /// Discards the places of all objects in the family of object `id`, and ensures that no new place spans `offset`. All
  /// states are then invalid.
  void splitPlacesAt(ObjectId id, int64_t offset);

  PlaceId freeBlockNumberPlace(ObjectId firstBlock);
  PlaceId threadPlace(ThreadId thread, ThreadPlace which) {
    return thread < threads.size() && threads[thread].bookkeepingPlaces[size_t(which)] != None
               ? threads[thread].bookkeepingPlaces[size_t(which)]
               : addThreadPlace(thread, which);
  }
  PlaceId callStackPlace(ThreadId thread) { return threadPlace(thread, ThreadPlace::Frames); }
  /// Returns the place of a bookkeeping variable that all threads share. `number` selects the start routine
  /// for `ThreadArguments`, and the loop for `SharedIterations`.
  PlaceId sharedPlace(SharedPlace which, uint32_t number = 0);

  llvm::ArrayRef<PlaceId> ownedBy(ThreadId thread) const { return threads[thread].ownedPlaces; }
  /// Returns the place of `thread` that corresponds to another thread's place `id`, such as its copy of the same local.
  /// Returns None if the two objects are divided into places differently.
  PlaceId correspondingPlace(PlaceId id, ThreadId thread);
  ObjectId correspondingObject(ObjectId id, ThreadId thread);

  Place &operator[](PlaceId id) { return allPlaces[id]; }
  const Place &operator[](PlaceId id) const { return allPlaces[id]; }
  size_t size() const { return allPlaces.size(); }
  /// Returns the largest thread number in any state.
  ThreadId maxThreadId() const { return static_cast<ThreadId>(threads.size() - 1); }

private:
  struct Thread {
    std::array<PlaceId, PlacesPerThread> bookkeepingPlaces;
    std::vector<ObjectId> locals = {};
    std::vector<PlaceId> ownedPlaces = {};
    Thread() { bookkeepingPlaces.fill(None); }
  };
  struct ObjectFamily {
    TypeId layout = None;
    int64_t alignment = 1;
    int64_t splitGranularity =
        MaxValueBytes; ///< No place of the family's objects crosses a multiple of this number of bytes.
  };

  struct RecentPlace {
    int64_t pointerBits = 0; ///< The bits of a pointer to the byte that was looked up.
    PlaceId place = None;
  };

  ObjectId findOrAddObject(Object wanted);
  PlaceId findOrAddPlace(Value pointer, int64_t most);
  PlaceId addPlace(Place place, uint32_t depth, int64_t offsetInRole);
  PlaceId addThreadPlace(ThreadId thread, ThreadPlace which);
  PlaceId addMemoryPlace(Value pointer, unsigned size);
  PlaceId existingPlaceAt(Value pointer) const;
  Value initialValue(VarId variable, int64_t offset, unsigned size);

  const Program &program;
  const Bytecode &code;
  PieceTable &pieces;
  std::deque<Object> objects;
  std::vector<Place> allPlaces;
  std::vector<Thread> threads = std::vector<Thread>(1);
  std::vector<ObjectFamily> families; ///< Indexed by family ID. A variable's family has the variable's ID, and the
                                      ///< families of heap blocks follow.
  llvm::DenseMap<std::tuple<TypeId, int64_t, int64_t, Address>, uint32_t> familyIds;
  llvm::DenseMap<std::tuple<ThreadId, uint32_t, uint32_t>, ObjectId> objectIds;
  /// The place that starts at each address, keyed by the pointer's bits. The key is unsigned, since the hash of a
  /// signed key would ignore the bits of the object.
  llvm::DenseMap<uint64_t, PlaceId> placeIds;
  std::vector<RecentPlace> recentPlaces = std::vector<RecentPlace>(1 << tuning::RecentPlaceCacheBits);
  llvm::DenseMap<std::pair<unsigned, uint32_t>, PlaceId> sharedPlaceIds;
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, int64_t>, uint32_t> symmetryClassIds;
  uint32_t symmetryClassCount = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACES_H
