//===- tenon/C/Read/ThreadPrimitives.h - Below the library ----------------===//
//
// The library of threads is written in C (lib/C/Read/CThreadLibrary.cpp), with these operations. A thread is known by a
// number, which is 1 for `main`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_THREADPRIMITIVES_H
#define TENON_C_READ_THREADPRIMITIVES_H

#include <cstdint>

namespace tenon::seq {

/// The tables of the library have room for so many threads.
constexpr unsigned MostThreads = 4096;

enum class ThreadPrimitive : uint8_t {
  Begin, ///< No other thread runs until the matching End, and the accesses in between are atomic.
  End,
  Await,    ///< (condition, Obstacle, object, holder) The section can begin only where the condition will hold here.
  Self,     ///< It gives the number of the running thread.
  Admit,    ///< (thread) The run is cut off if that number is beyond the bound on threads.
  Start,    ///< (thread, call) That thread makes the call, whose first argument is its start routine.
  Halt,     ///< The running thread ends.
  Spurious, ///< It gives 0, or now and then 1. Nobody can rely on a 1 to get out of a deadlock.
  Upto,     ///< (n) gives any number from 0 to n.
  Clock,    ///< It gives a time. Any test of what is computed from it can go either way.
  Holds,    ///< (lock, flag) tells reports that the running thread has taken or released the lock.
  Misuse,   ///< (literal) reports undefined behavior, which the string explains.
  Joined,   ///< (thread) tells the search that this thread has been joined.
};

/// What a thread waits for.
enum class Obstacle : uint8_t { Lock, Thread, Signal, Semaphore, Barrier };

} // namespace tenon::seq

#endif // TENON_C_READ_THREADPRIMITIVES_H
