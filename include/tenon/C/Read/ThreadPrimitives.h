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
constexpr unsigned MaxLibraryThreads = 4096;

enum class ThreadPrimitive : uint8_t {
  BeginAtomic, ///< Begins an atomic section: no other thread runs until the matching EndAtomic.
  EndAtomic,
  Await, ///< (condition, WaitReason, object, holder) keeps the enclosing atomic section from running until the
         ///< condition would be true here.
  Self,  ///< ([is the kernel's ID]) returns the ID of the running thread.
         ///< An ID can only be copied and compared for equality.
  /// (ID) returns that thread's number, for use within one atomic section, or MaxLibraryThreads + 1 if the thread is
  /// gone. A plain number is returned unchanged.
  NumberOfId,
  AllocateNumber, ///< (is detached, stack size or 0) returns an unused thread number.
                  ///< Cuts the run off if there are too many threads.
  Start, ///< (number, call) starts a thread and returns its ID. The call's first argument is the start routine.
  Halt,  ///< (result) ends the running thread.
  FindForJoinOrDetach, ///< (ID, is for a join) is like NumberOfId, for a thread that is about to be joined or detached.
  FreeNumber,          ///< (number, has been joined) frees the number of a finished thread.
  Sleep, ///< (object, mutex) sleeps on the object. Returns true if another thread sleeps there with a different mutex.
  Wake,  ///< (object, WakeKind) wakes threads that sleep on the object. A thread that wakes itself need not name the
         ///< object.
  GetSleepState, ///< Returns the SleepState of the running thread.
  HasSleepers,   ///< (object) returns true if a thread sleeps on the object, or uses it as the mutex of its wait. The
                 ///< object may be uninitialized.
  IsHeld, ///< (pointer) returns true if the `int` that it points to holds a thread ID. That `int` may be uninitialized.
  SpuriousChoice, ///< Returns 0, or nondeterministically 1 for a spurious wakeup or failure. A state that only a 1 can
                  ///< leave is still a deadlock.
  /// (is taken) returns true if a call like `pthread_mutex_trylock` or `sem_trywait` fails. It fails exactly if the
  /// object is taken, except in a search with ThreadOptions::tryLockMayFailSpuriously.
  AttemptFails,
  ArbitraryUpTo, ///< (n, [least]) returns any number from `least` (default 0) to n.
  /// (first, step, max) reads a clock with values from 0 to `max`. A realistic clock would start at `first` and advance
  /// by `step`. With a step of 0, the value is the fractional part of a second. Given a deadline as a fourth operand,
  /// it instead returns true if the deadline has certainly passed.
  Clock,
  Pause,               ///< (time is sure to pass) notes that the thread sleeps, or may be waiting for others.
  RecordLockOperation, ///< (lock, LockOperation) records for reports that the running thread has taken or released the
                       ///< lock.
  ReportMisuse,        ///< (literal) reports undefined behavior, which the string explains.
  /// (pointer to the last `int` of a lock or similar object, is being initialized) reports a second initialization, or
  /// the use of a copy. That `int` may be uninitialized.
  CheckLifetime,
  /// (call) either returns 0 and does nothing, or returns 1 and defers the call until just before the thread's next
  /// action that others could observe. The callee must be a single atomic section.
  Defer,
  /// Begins a section for a checker's own bookkeeping. No other thread runs until the matching EndUnobserved. Its
  /// accesses race with nothing, and it neither synchronizes nor adds a scheduling point.
  BeginUnobserved,
  EndUnobserved,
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

/// Which sleeping threads a Wake wakes. BarrierSerialThread wakes the one thread for which a barrier wait returns a
/// different result. DestroyObject wakes nobody, but lets threads that were already woken leave the object.
enum class WakeKind : uint8_t { Self, One, All, BarrierSerialThread, DestroyObject };
enum class SleepState : uint8_t { Awake, Asleep, BarrierSerialThread };
/// An operation on a lock (Released, Taken) or on a semaphore (Posted, CountedDown). They are kept apart because a
/// semaphore is not always used as a lock.
enum class LockOperation : uint8_t { Released, Taken, Posted, CountedDown };

/// What a thread waits for.
enum class WaitReason : uint8_t { Lock, Thread, Signal, Semaphore, Barrier };

} // namespace tenon::seq

#endif // TENON_C_READ_THREADPRIMITIVES_H
