//===- Places.h - The names of objects and their bytes --------------------===//
//
// An object is named by who has made it and where, and not by when. So threads that allocate in either order get to the
// same state. The names are the same in all states, and only those that some run has used exist.
//
// A place has the bytes that the first access to them has had. Later ones may cover several places, or read a part of
// one. Only a write to a part needs smaller places, for which the search starts again. So two accesses of which one is
// a write share a place exactly if they share a byte.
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
  uint32_t family = 0; ///< Objects of one variable, or blocks of one type, are divided into places alike.
  uint32_t number = 0; ///< The depth of the call, or which of the blocks of that family and thread it is.
  TypeId layout = None;
  int64_t alignment = 1;   ///< Of a block.
  bool isOrdered = false;  ///< Its address has been compared with that of another.
  bool hasEscaped = false; ///< In a search with symmetry, a pointer to it has left the registers of one thread.
  std::vector<PlaceId> places = {};
  /// Unless it is global, each access reads this place, and its death writes it. It holds a Shape while an object on
  /// the stack or the heap lives.
  PlaceId life = None;
};

/// The size of a living object, and what its bytes hold until they are written.
struct Shape {
  int64_t bytes = 0, byte = NoByte;
  int64_t form = 0; ///< As in ObjectFacts.

  static Shape of(Value value) { return {value.bits >> 12, value.bits & 0x1ff, value.bits >> 9 & 7}; }
  Value value() const { return {bytes << 12 | form << 9 | byte}; }
};

/// What the machine keeps for each thread.
enum class Own : uint8_t {
  Frames,    ///< Its calls and registers. It is Unset from its end until it is joined.
  Rest,      ///< A pointer to the object at which it sleeps, or else a seq::Rest.
  RestMutex, ///< The mutex with which it does so.
  Inside,    ///< Where it has slept, until it has left that wait, if the machine follows waiters.
  Locks,     ///< How many it holds, if somebody asks.
  // Only a search with symmetry has the rest.
  Routine, ///< Its start routine, plus 1.
  HasEnded,
  IsDetached,
  Unjoined, ///< A bit for each routine of whose threads it has joined some, but not all.
};
constexpr size_t OwnPlaces = static_cast<size_t>(Own::Unjoined) + 1;

/// What the machine keeps once. The first two only make steps depend on each other.
enum class Shared : uint8_t { Threads, Heap, AddressOrder, Clock, FirstArguments, Rounds };

/// One of the pointers with which the equal threads of a routine are started.
struct HiddenArgument {
  FunctionId routine = None;
  Word pointer = 0;
  friend bool operator==(HiddenArgument, HiddenArgument) = default;
};

struct Place {
  static constexpr int64_t Life = -1, FirstFree = -2;
  ObjectId object = 0; ///< It is 0 for what the machine keeps.
  int64_t offset = 0; ///< The first block of a family also has FirstFree, which is the least number that is not in use.
  unsigned size = 0;
  bool isRacy = false;          ///< Two threads have raced for it, so that each access ends a step.
  bool isHidden = false;        ///< It is a part of a lock or the like, or a variable of the library.
  bool isVisited = false;       ///< A thread has used it that does not own it.
  bool countsSleepers = false;  ///< A proof that prefers sleepers has seen one at this condition variable.
  ThreadId owner = 0;           ///< It is a part of this thread, and goes with it when threads are exchanged.
  uint32_t role = 0;            ///< The places of different owners have one role if they correspond to each other.
  Value initial = {};           ///< What it holds at the start, in a global or thread-local variable.
  HiddenArgument argument = {}; ///< The first through which it has been read.

  /// Whether it says where a thread sleeps, or with which mutex.
  bool isAboutSleep() const {
    return !object && (offset == static_cast<int64_t>(Own::Rest) || offset == static_cast<int64_t>(Own::RestMutex));
  }
};

class Places {
public:
  Places(const Program &program, const Bytecode &code, PieceTable &pieces);

  /// The object of a variable, for a thread whose calls have this depth.
  ObjectId variable(VarId id, ThreadId thread, size_t depth);
  /// The family of blocks. Those that have no type but `char` are told apart by their size, and by the instruction of
  /// the program that allocates them.
  uint32_t familyOfBlocks(TypeId element, int64_t bytes, int64_t alignment, Address site);
  ObjectId block(ThreadId thread, uint32_t family, uint32_t number);
  Object &object(ObjectId id) { return objects[id]; }
  const Object &object(ObjectId id) const { return objects[id]; }
  llvm::ArrayRef<ObjectId> localsOf(ThreadId thread) const { return threads[thread].locals; }

  /// The place that has the byte at a pointer. If there is none yet, a new one begins there, with at most so many
  /// bytes.
  PlaceId covering(Value pointer, int64_t most) {
    Recent &recent = recents[static_cast<uint64_t>(pointer.bits) * 0x9e3779b97f4a7c15U >> (64 - RecentBits)];
    if (recent.byte != pointer.bits)
      recent = {pointer.bits, findOrAdd(pointer, most)};
    return recent.place;
  }
  /// Where the place of a byte begins and ends, or else the scalar that the object's type has there, if any.
  std::optional<std::pair<int64_t, int64_t>> extentAround(Value pointer) const;
  /// Forgets the places of a family, and sees to it that no new one reaches over this offset. All states are then void.
  void divide(ObjectId id, int64_t offset);

  PlaceId firstFree(ObjectId firstBlock);
  PlaceId own(ThreadId thread, Own which) {
    return thread < threads.size() && threads[thread].kept[size_t(which)] != None ? threads[thread].kept[size_t(which)]
                                                                                  : addOwn(thread, which);
  }
  PlaceId frames(ThreadId thread) { return own(thread, Own::Frames); }
  /// FirstArguments has a place for each routine, and Rounds for each loop.
  PlaceId shared(Shared which, uint32_t number = 0);

  llvm::ArrayRef<PlaceId> ownedBy(ThreadId thread) const { return threads[thread].owned; }
  /// The place of another thread that has the role of this one, or None if its object is divided differently.
  PlaceId counterpart(PlaceId id, ThreadId thread);
  ObjectId counterpartOfObject(ObjectId id, ThreadId thread);

  Place &operator[](PlaceId id) { return all[id]; }
  const Place &operator[](PlaceId id) const { return all[id]; }
  size_t size() const { return all.size(); }
  /// No state has a thread with a larger number.
  ThreadId lastThread() const { return static_cast<ThreadId>(threads.size() - 1); }

private:
  struct Thread {
    std::array<PlaceId, OwnPlaces> kept;
    std::vector<ObjectId> locals = {};
    std::vector<PlaceId> owned = {};
    Thread() { kept.fill(None); }
  };
  struct Family {
    TypeId layout = None;
    int64_t alignment = 1;
    int64_t grain = WidestValue; ///< No place reaches over a multiple of this.
  };

  /// Nearly all accesses of a search go to the same few bytes, whose places are kept at hand.
  static constexpr unsigned RecentBits = 9;
  struct Recent {
    int64_t byte = 0; ///< The bits of a pointer to it.
    PlaceId place = None;
  };

  ObjectId find(Object wanted);
  PlaceId findOrAdd(Value pointer, int64_t most);
  PlaceId add(Place place, uint32_t depth, int64_t offsetInRole);
  PlaceId addOwn(ThreadId thread, Own which);
  PlaceId addBytes(Value pointer, unsigned size);
  PlaceId existing(Value pointer) const;
  Value initialValue(VarId variable, int64_t offset, unsigned size);

  const Program &program;
  const Bytecode &code;
  PieceTable &pieces;
  std::deque<Object> objects;
  std::vector<Place> all;
  std::vector<Thread> threads = std::vector<Thread>(1);
  std::vector<Family> families; ///< Those of the variables come first.
  llvm::DenseMap<std::tuple<TypeId, int64_t, int64_t, Address>, uint32_t> familyIds;
  llvm::DenseMap<std::tuple<ThreadId, uint32_t, uint32_t>, ObjectId> objectIds;
  /// By the bits of a pointer to their first byte. The hash of a signed key would leave out the object.
  llvm::DenseMap<uint64_t, PlaceId> placeIds;
  std::vector<Recent> recents = std::vector<Recent>(1 << RecentBits);
  llvm::DenseMap<std::pair<unsigned, uint32_t>, PlaceId> sharedIds;
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, int64_t>, uint32_t> roles;
  uint32_t roleCount = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACES_H
