//===- Places.h - The names of objects and their cells --------------------===//
//
// An object is named by who has made it and where, and not by when. So threads that allocate in either order get to the
// same state. The names are the same in all states, and only those that some run has used exist.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_PLACES_H
#define TENON_LIB_C_THREADS_PLACES_H

#include "Value.h"

#include <deque>

namespace tenon::seq::threads {

struct Object {
  enum class Kind : uint8_t { Global, ThreadLocal, Stack, Heap };
  Kind kind = Kind::Global;
  ThreadId thread = 0;
  VarId variable = None;
  uint32_t site = None;  ///< On the heap, this is the instruction that allocates.
  uint32_t number = 0;   ///< The depth of the call, or which of the blocks of that instruction and thread it is.
  TypeId element = None; ///< On the heap.
  ObjectId bytes = 0;    ///< If it has been allocated as bytes, that block lives on to keep its number.
  std::vector<PlaceId> cells = {};
  /// Unless it is global, each access reads this place, and its death writes it. It holds a Shape while an object on
  /// the stack or the heap lives.
  PlaceId life = None;
};

/// The size of a living object, and what its cells hold until they are written.
struct Shape {
  static constexpr int64_t NoByte = 256;
  int64_t count = 0, byte = NoByte;

  static Shape of(Value value) { return {value.bits / (NoByte + 1), value.bits % (NoByte + 1)}; }
  Value value() const { return {count * (NoByte + 1) + byte}; }
};

struct Place {
  static constexpr int32_t Life = -1, FirstFree = -2;
  ObjectId object = 0; ///< It is 0 for the place with the calls and registers of a thread.
  int32_t cell = 0; ///< The first block of the heap also has FirstFree, which is the least number that is not in use.
  ScalarType type = {};
  bool isRacy = false; ///< Two threads have raced for it, so that each access ends a step.
};

class Places {
public:
  explicit Places(const Program &program);

  /// The object of a variable, for a thread whose calls have this depth.
  ObjectId variable(VarId id, ThreadId thread, size_t depth);
  ObjectId block(ThreadId thread, uint32_t site, uint32_t number, TypeId element, ObjectId bytes = 0);
  /// The type of an array, a struct or the elements of a block. It is None for a scalar variable.
  TypeId layoutOf(const Object &object) const {
    return object.variable == None ? object.element : program.variables[object.variable].layout;
  }
  const Object &object(ObjectId id) const { return objects[id]; }
  llvm::ArrayRef<ObjectId> localsOf(ThreadId thread) const { return threads[thread].locals; }

  PlaceId cell(ObjectId id, int64_t position);
  PlaceId frames(ThreadId thread);
  Place &operator[](PlaceId id) { return all[id]; }
  size_t size() const { return all.size(); }
  /// No state has a thread with a larger number.
  ThreadId lastThread() const { return static_cast<ThreadId>(threads.size() - 1); }

  /// What the cell of a global or thread-local variable holds at the start.
  Value initialValue(PlaceId id) const;

private:
  struct Thread {
    PlaceId frames = None;
    std::vector<ObjectId> locals = {};
  };
  ObjectId find(Object wanted);

  const Program &program;
  std::deque<Object> objects;
  std::vector<Place> all;
  std::vector<Thread> threads = std::vector<Thread>(1);
  llvm::DenseMap<std::tuple<ThreadId, VarId, uint32_t, uint32_t>, ObjectId> objectIds;
  llvm::DenseMap<std::pair<ObjectId, int32_t>, PlaceId> placeIds;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACES_H
