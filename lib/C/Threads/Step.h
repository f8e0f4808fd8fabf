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

/// How a step accesses a place. Each write bit directly follows the matching read bit.
enum Mode : uint8_t {
  PlainRead = 1,
  PlainWrite = 2,
  AtomicRead = 4,
  AtomicWrite = 8,
  /// Quiet accesses are the machine's own bookkeeping. They make steps dependent, but never race.
  QuietRead = 16,
  QuietWrite = 32,
  Commutes = 64, ///< Changes the place, but depends on other steps only as a read does.
  Peeks = 128,   ///< Reads the place, but another access of the step already implies the dependence.
  Writes = PlainWrite | AtomicWrite | QuietWrite,
};

/// Returns true if two threads race when they access one place in these modes.
constexpr bool areRacing(unsigned a, unsigned b) {
  auto isDisturbed = [](unsigned plain, unsigned other) {
    return (plain & PlainWrite && other & (QuietRead - 1)) || (plain & PlainRead && other & (PlainWrite | AtomicWrite));
  };
  return isDisturbed(a, b) || isDisturbed(b, a);
}

struct Use {
  PlaceId place = 0;
  uint8_t modes = 0;
  bool isThroughArgument = false; ///< True if the step only reads the place, through its Place::argument.
  Value value = {};               ///< What the place holds after the step.
};

/// An access to a place for which threads race. An atomic section can have several for one place.
struct RacyAccess {
  PlaceId place = None;
  Mode mode = PlainRead;
  Address site = None; ///< The user's instruction that makes the access.
  friend bool operator==(const RacyAccess &, const RacyAccess &) = default;
};

/// A failed assertion, or undefined behavior.
struct Failure {
  const char *what = "";
  std::string detail;
  llvm::SMRange range;
};

/// A program point: the row of the addresses on a thread's call stack, with the thread's number in the upper bits.
/// Symmetric threads have the number 0 here.
using Point = uint64_t;

struct Step {
  /// How a step ends. Only a step that Moves has a successor. A thread Stops just before it would end the program or
  /// the run, so that the others can still do all that they could have done before.
  enum class End : uint8_t { Moves, Blocks, Stops };
  End end = End::Moves;
  ThreadId thread = 0;
  uint32_t variant = 0; ///< The step's index among the steps of its thread.
  bool isSpurious = false;
  bool readsWholeState = false; ///< True if it scanned the whole state, and so depends on more than `readValues`.
  bool isFromCache = false;     ///< True if the step was already computed for an earlier state.
  ThreadId holder = 0;          ///< The only thread that can unblock it, if there is one.
  WaitReason obstacle = WaitReason::Lock; ///< What it waits for, if it blocks.
  Stop stop = Stop::Exit;                 ///< Why it stops, if it does.
  bool joinsAnySymmetric = false;         ///< True if it joins any one of several symmetric threads, or waits to do so.
  bool hasEffect = false;   ///< True if it changes data that other threads can see, or unblocks one of them.
  bool mayBeUnreal = false; ///< True if it may be an artifact of the abstraction.
  /// Flags that only an inexact machine computes. A thread takes finitely many steps with Finitely. An infinite run has
  /// infinitely many with WithoutBound, which repeat an unbounded loop (BoundedLoops.h) or start a thread.
  using Repeats = uint8_t;
  static constexpr Repeats Finitely = 1, WithoutBound = 2;
  Repeats repeats = 0;
  /// The step blocks after its first `usesBeforeLock` uses while another thread holds this lock.
  PlaceId awaitedLock = None;
  size_t usesBeforeLock = 0;
  /// The place with a semaphore's value or a condition variable's count of sleepers, if the step does only the one
  /// thing with it that `counting` says. A post or an early signal can be moved before any other such step.
  PlaceId counter = None;
  enum class Counting : uint8_t { Waits, Posts, SleepsOrWakes, SignalsEarly } counting = Counting::Waits;
  /// The back jump of the user's outermost loop that the step repeats, and the call depth of that loop.
  Address backJump = None;
  uint32_t loopCallDepth = 0;
  Word base = 0; ///< The source state, without the pointers and input values that the step rules out.
  std::vector<Use> uses;
  std::vector<StateStore::Change>
      readValues; ///< Everything that the step read from that state, unless `readsWholeState`.
  llvm::SmallVector<RacyAccess, 1> racyAccesses;
  std::optional<Failure> fault;
  /// The step's source point. `nextPoints` has the next point of its thread, and the first of each thread that it
  /// starts.
  Point point = 0;
  llvm::SmallVector<Point, 2> nextPoints;

  /// Returns true if the step hits a false assumption, which discards the run instead of ending the program.
  bool hitsFalseAssumption() const { return end == End::Stops && stop == Stop::Assumption; }
  /// Returns true if that assumption may concern what other threads write. Programs written for verifiers wait in this
  /// way.
  bool mayWaitByAssumption() const {
    return hitsFalseAssumption() &&
           (!racyAccesses.empty() || llvm::any_of(uses, [](const Use &used) { return used.modes & AtomicRead; }));
  }
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEP_H
