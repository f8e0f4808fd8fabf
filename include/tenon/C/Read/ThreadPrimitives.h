//===- tenon/C/Read/ThreadPrimitives.h - Thread library primitives --------===//
//
// The thread library is written in C (lib/C/Read/CThreadLibrary.cpp), on top of these operations. Each comment lists
// the operands. A thread has a number, which is 1 for `main`, and an opaque ID that the program sees.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_THREADPRIMITIVES_H
#define TENON_C_READ_THREADPRIMITIVES_H

#include <cstdint>

namespace tenon::seq {

/// The maximum number of threads, which is the size of the library's tables.
constexpr unsigned MostThreads = 4096;

enum class ThreadPrimitive : uint8_t {
  Begin, ///< Begins an atomic section: no other thread runs until the matching End.
  End,
  Await, ///< (condition, Obstacle, object, holder) blocks the whole section until the condition holds here.
  Self,  ///< ([in the kernel]) returns the ID of the running thread.
         ///< An ID can only be copied and compared for equality.
  /// (ID) returns that thread's number, for use within one section, or MostThreads + 1 if the thread is gone. A plain
  /// number is returned unchanged.
  Number,
  NewNumber, ///< (is detached, stack size or 0) returns an unused thread number.
             ///< Cuts the run off if there are too many threads.
  Start,     ///< (number, call) starts a thread and returns its ID. The call's first argument is the start routine.
  Halt,      ///< (result) ends the running thread.
  Find,      ///< (ID, is for a join) is like Number, for a thread that is about to be joined or detached.
  Forget,    ///< (number, has been joined) frees the number of a finished thread.
  Sleep, ///< (object, mutex) sleeps on the object. Returns true if another thread sleeps there with a different mutex.
  Wake,  ///< (object, Waking) wakes sleepers. A thread that wakes itself need not name the object.
  Rest,  ///< Returns the running thread's sleep state, as a Rest.
  Sleepers, ///< (object) returns true if a thread sleeps on it, or with it as the mutex. It may be uninitialized.
  IsHeld,   ///< (pointer) returns true if the `int` there holds a thread ID. It may be uninitialized.
  Spurious, ///< Returns 0, or nondeterministically 1. A 1 does not count as an escape from a deadlock.
  /// (is taken) returns true if an attempt to take a lock or a semaphore fails. The result is the operand, except in a
  /// search with ThreadOptions::attemptsMayFail.
  AttemptFails,
  ArbitraryUpTo, ///< (n, [least]) returns any number from `least` (default 0) to n.
  /// (first, step, most) reads a clock with values from 0 to `most`. A plausible clock starts at `first` and advances
  /// by `step`. A step of 0 means the fraction of a second. With a deadline as the fourth operand, returns true if that
  /// is sure to have passed.
  Clock,
  Pause,  ///< (time is sure to pass) notes that the thread sleeps, or may be waiting for others.
  Holds,  ///< (lock, Holding) records for reports that the running thread has taken or released the lock.
  Misuse, ///< (literal) reports undefined behavior, which the string explains.
  /// (pointer to the last `int` of a lock or similar object, is being initialized) reports a second initialization, or
  /// the use of a copy. That `int` may be uninitialized.
  Life,
  /// (call) either returns 0 and does nothing, or returns 1 and defers the call until just before the thread's next
  /// action that others could observe. The callee must be a single atomic section.
  Defer,
  /// Begins a quiet section, for a checker's own bookkeeping. No other thread runs until the matching EndQuiet. Its
  /// accesses race with nothing, and it neither synchronizes nor adds a scheduling point.
  BeginQuiet,
  EndQuiet,
  /// (pointer) returns the address of some memory word that holds the pointer, or NULL. The caller must write to a
  /// location that each thread reads before it stores or removes such a pointer.
  FindReferrer,
};
/// The names of the primitives in the library's source.
inline constexpr const char *ThreadPrimitiveNames[] = {
    "__begin",   "__end",      "__await",         "__self",        "__number_of", "__admit",   "__start",
    "__halt",    "__find",     "__forget",        "__sleep",       "__wake",      "__rest",    "__sleepers",
    "__is_held", "__spurious", "__attempt_fails", "__upto",        "__clock",     "__pause",   "__holds",
    "__misuse",  "__life",     "__defer",         "__begin_quiet", "__end_quiet", "__referrer"};

/// Which sleepers are woken. Chosen is the one thread at a barrier that gets a different result. Destroys wakes nobody,
/// but lets threads that were already woken leave the object.
enum class WakeKind : uint8_t { Self, One, All, Chosen, Destroys };
enum class Rest : uint8_t { Awake, Asleep, Chosen };
/// An operation on a lock or a semaphore. Semaphores have their own values, since they may or may not serve as locks.
enum class LockOperation : uint8_t { Released, Taken, Posted, CountedDown };

/// What a thread waits for.
enum class WaitReason : uint8_t { Lock, Thread, Signal, Semaphore, Barrier };

} // namespace tenon::seq

#endif // TENON_C_READ_THREADPRIMITIVES_H
