//===- Step.h - What a thread does without interruption -------------------===//
//
// A step runs up to and including the next synchronization: an atomic section, or an access to a racy place (a memory
// location, see Places.h). Other accesses need no step of their own. If a program has a race, then some state has two
// such steps that conflict (Xiao, Jiang, Liang and Feng, "Non-preemptive semantics for data-race-free programs", 2018).
// The search then marks the place as racy, and restarts.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STEP_H
#define TENON_LIB_C_THREADS_STEP_H

#include "StateStore.h"

#include "tenon/C/Machine/Machine.h"
#include "tenon/C/Read/ThreadPrimitives.h"

namespace tenon::seq::threads {

/// How a step accesses a memory location. Each write bit directly follows the matching read bit.
enum AccessMode : uint8_t {
  PlainRead = 1,
  PlainWrite = 2,
  AtomicRead = 4,
  AtomicWrite = 8,
  /// Accesses for the checker's own bookkeeping. They make steps dependent, but never race.
  BookkeepingRead = 16,
  BookkeepingWrite = 32,
  CommutingWrite = 64, ///< A write that partial-order reduction treats like a read, so that it commutes with reads and
                       ///< other such writes.
  IndependentRead = 128, ///< A read that partial-order reduction ignores, since another access of the step already
                         ///< implies the dependence.
  ConflictingWrites = PlainWrite | AtomicWrite | BookkeepingWrite,
};

/// Returns true if two threads race when they access one place in these modes.
constexpr bool areRacing(unsigned a, unsigned b) {
  auto isDisturbed = [](unsigned plain, unsigned other) {
    return (plain & PlainWrite && other & (BookkeepingRead - 1)) ||
           (plain & PlainRead && other & (PlainWrite | AtomicWrite));
  };
  return isDisturbed(a, b) || isDisturbed(b, a);
}

struct PlaceAccess {
  PlaceId place = 0;
  uint8_t modes = 0;
  bool isThroughThreadArgument = false; ///< True if the step only reads the location, and only through an abstracted
                                        ///< thread argument (Place::firstThreadArgument).
  Value valueAfterStep = {};            ///< What the place holds after the step.
};

/// An access to a memory location on which threads race. An atomic section can have several for one location.
struct RacyAccess {
  PlaceId place = None;
  AccessMode mode = PlainRead;
  Address site = None; ///< The user's instruction that makes the access.
  friend bool operator==(const RacyAccess &, const RacyAccess &) = default;
};

/// A failed assertion, or undefined behavior.
struct Failure {
  const char *what = "";
  std::string detail;
  llvm::SMRange range;
};

/// A program point with its calling context: the interned return addresses of a thread's call stack, and the thread's
/// number in the upper 32 bits. Symmetric threads all use the number 0, so they share their points.
using ProgramPoint = uint64_t;

struct Step {
  /// How a step ends. Only a Completed step has a successor state. A step ends as Stopped just before it would end the
  /// program or the run, so that the other threads can still do all that they could have done before.
  enum class End : uint8_t { Completed, Blocked, Stopped };
  End end = End::Completed;
  ThreadId thread = 0;
  uint32_t variant = 0; ///< The step's index among the alternative steps of its thread in one state.
  bool isSpurious = false;
  bool readsWholeState = false; ///< True if the step scanned the whole state, and so depends on more than `readValues`.
  bool isFromCache = false;     ///< True if the step was already computed for an earlier state.
  ThreadId blockingThread = 0;  ///< The only thread that can unblock this step, such as the holder of a lock, or 0.
  WaitReason waitReason = WaitReason::Lock; ///< What the step waits for, if it blocks.
  StopReason stopReason = StopReason::Exit; ///< Why the run stops, if `end` is Stopped.
  bool joinsAnySymmetricThread =
      false;                     ///< True if the step joins any one of several symmetric threads, or waits to do so.
  bool hasVisibleEffect = false; ///< True if the step changes data that other threads can see, or unblocks one of them.
  bool mayBeInfeasible = false;  ///< True if the step may be an artifact of the abstraction.
  /// Flags for proving termination, which only an abstract search computes. A thread takes only finitely many steps
  /// with RepeatsBoundedLoop. Every infinite run has infinitely many steps with MayRepeatForever, which repeat an
  /// unbounded loop (BoundedLoops.h) or start a thread.
  using LoopFlags = uint8_t;
  static constexpr LoopFlags RepeatsBoundedLoop = 1, MayRepeatForever = 2;
  LoopFlags loopFlags = 0;
  /// The lock that the step waits for, or None. While another thread holds it, the step blocks after its first
  /// `accessesBeforeLock` accesses.
  PlaceId awaitedLock = None;
  size_t accessesBeforeLock = 0;
  /// The location of a semaphore's value or a condition variable's sleeper count, if the step uses it only for
  /// `counterOperation`. Otherwise None. A post or an early signal can be moved before any other such operation.
  PlaceId counterPlace = None;
  enum class CounterOperation : uint8_t {
    SemaphoreWait,
    SemaphorePost,
    SleepOrWake,
    EarlySignal
  } counterOperation = CounterOperation::SemaphoreWait;
  /// The back jump of the user's outermost loop that the step repeats, and the call depth of that loop.
  Address backJump = None;
  uint32_t loopCallDepth = 0;
  Word sourceState = 0; ///< The source state, after the step has made pointers to destroyed objects dangling and
                        ///< narrowed the ranges of inputs.
  std::vector<PlaceAccess> accesses;
  std::vector<StateStore::Change>
      readValues; ///< Everything that the step read from its source state, unless `readsWholeState`.
  llvm::SmallVector<RacyAccess, 1> racyAccesses;
  std::optional<Failure> fault;
  /// The program point at which the step begins. `nextPoints` has the point at which its thread continues, and the
  /// first point of each thread that it starts.
  ProgramPoint startPoint = 0;
  llvm::SmallVector<ProgramPoint, 2> nextPoints;

  /// Returns true if the step hits a false assumption, which discards the run instead of ending the program.
  bool hitsFalseAssumption() const { return end == End::Stopped && stopReason == StopReason::Assumption; }
  /// Returns true if the step hits a false assumption that may depend on what other threads write. Programs written for
  /// verifiers wait in this way, as in `assume(flag == 1)`.
  bool mayWaitByAssumption() const {
    return hitsFalseAssumption() && (!racyAccesses.empty() || llvm::any_of(accesses, [](const PlaceAccess &used) {
             return used.modes & AtomicRead;
           }));
  }
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEP_H
