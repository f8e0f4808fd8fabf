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
  Await, ///< (condition, Obstacle, object, holder) The section can begin only where the condition will hold here.
  Self,  ///< ([in the kernel]) gives the identity of the running thread, which can only be copied and compared for
         ///< equality.
  /// (identity) gives the number of that thread, for use within one section. It is MostThreads + 1 if the thread is
  /// gone. A plain number stays as it is.
  Number,
  Admit,    ///< (is detached, bytes of its stack or 0) gives a number that no thread has. The run is cut off if that is
            ///< beyond the bound.
  Start,    ///< (number, call) gives the identity of a new thread. The call's first argument is the start routine.
  Halt,     ///< (result) The running thread ends.
  Find,     ///< (identity, is for a join) is as Number, for a thread that is to be joined or detached.
  Forget,   ///< (number, has been joined) makes the number of an ended thread free.
  Sleep,    ///< (object, mutex) The thread sleeps there. It gives whether another does so with another mutex.
  Wake,     ///< (object, Waking) A thread that wakes itself need not name the object.
  Rest,     ///< It gives the Rest of the running thread.
  Sleepers, ///< (object) gives whether a thread sleeps there, or with that mutex. It need not have a value.
  IsHeld,   ///< (pointer) gives whether the `int` there has the identity of a thread. It need not have a value.
  Spurious, ///< It gives 0, or now and then 1. Nobody can rely on a 1 to get out of a deadlock.
  /// (is taken) gives whether an attempt to take a lock or a semaphore fails. That is its operand, except in a search
  /// with ThreadOptions::attemptsMayFail.
  AttemptFails,
  Upto, ///< (n, [least]) gives any number from 0, or from the least one, to n.
  /// (first, step, most) reads a clock, whose values lie between 0 and `most`. A clock that reads `first` and then goes
  /// on by `step` is a plausible one. With a step of 0 it is the fraction of a second. With a deadline as the fourth
  /// operand, it gives whether that is sure to have passed.
  Clock,
  Pause,  ///< (time is sure to pass) tells that the thread sleeps, or may wait for others.
  Holds,  ///< (lock, Holding) tells reports that the running thread has taken or released the lock.
  Misuse, ///< (literal) reports undefined behavior, which the string explains.
  /// (pointer to the last `int` of a lock or the like, is initialized now) reports a second initialization, or the use
  /// of a copy. That `int` need not have a value.
  Life,
  /// (call) gives 0 and does nothing. Or it gives 1, and the thread makes the call before it does anything else that
  /// others could notice. The function has to be a single section.
  Defer,
  /// No other thread runs until the matching EndQuiet. The accesses in between race with nothing, and the section is no
  /// synchronization, so it gives the scheduler no further choice. It is for the records of a checker.
  BeginQuiet,
  EndQuiet,
  /// (pointer) gives the address of some word of memory that holds the pointer, or NULL. The caller has to write a
  /// place that each thread reads before it stores or removes such a pointer.
  Referrer,
};
/// What the library calls them.
inline constexpr const char *ThreadPrimitiveNames[] = {
    "__begin",   "__end",      "__await",         "__self",        "__number_of", "__admit",   "__start",
    "__halt",    "__find",     "__forget",        "__sleep",       "__wake",      "__rest",    "__sleepers",
    "__is_held", "__spurious", "__attempt_fails", "__upto",        "__clock",     "__pause",   "__holds",
    "__misuse",  "__life",     "__defer",         "__begin_quiet", "__end_quiet", "__referrer"};

/// Who is woken. The chosen sleeper of a barrier gets another result than the rest. To destroy an object wakes nobody,
/// but lets those leave it who have been woken.
enum class Waking : uint8_t { Self, One, All, Chosen, Destroys };
enum class Rest : uint8_t { Awake, Asleep, Chosen };
/// A semaphore may or may not be used as a lock.
enum class Holding : uint8_t { Released, Taken, Posted, CountedDown };

/// What a thread waits for.
enum class Obstacle : uint8_t { Lock, Thread, Signal, Semaphore, Barrier };

} // namespace tenon::seq

#endif // TENON_C_READ_THREADPRIMITIVES_H
