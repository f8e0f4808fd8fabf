//===- Step.h - What a thread does without interruption -------------------===//
//
// A step runs up to and including the next synchronization: an atomic section, or an access to a racy place. Other
// accesses need no step of their own. If a program has a race, then some state has two such steps that conflict (Xiao,
// Jiang, Liang and Feng, "Non-preemptive semantics for data-race-free programs", 2018). The search then marks the place
// as racy, and starts again.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STEP_H
#define TENON_LIB_C_THREADS_STEP_H

#include "StateStore.h"

#include "tenon/C/Machine/Machine.h"
#include "tenon/C/Read/ThreadPrimitives.h"

namespace tenon::seq::threads {

/// How a step uses a place. Each bit for a write follows that for the read.
enum Mode : uint8_t {
  PlainRead = 1,
  PlainWrite = 2,
  AtomicRead = 4,
  AtomicWrite = 8,
  /// The machine's own bookkeeping makes steps depend on each other, but it is no race.
  QuietRead = 16,
  QuietWrite = 32,
  Commutes = 64, ///< It changes the place, but depends on others only as a read does.
  Peeks = 128,   ///< It reads the place, but another one of its uses has all the dependence.
  Writes = PlainWrite | AtomicWrite | QuietWrite,
};

/// Whether two threads race if they use one place in these ways.
constexpr bool areRacing(unsigned a, unsigned b) {
  auto isDisturbed = [](unsigned plain, unsigned other) {
    return (plain & PlainWrite && other & (QuietRead - 1)) || (plain & PlainRead && other & (PlainWrite | AtomicWrite));
  };
  return isDisturbed(a, b) || isDisturbed(b, a);
}

struct Use {
  PlaceId place = 0;
  uint8_t modes = 0;
  bool isThroughArgument = false; ///< The step only reads it, through its Place::argument.
  Value value = {};               ///< What the place holds after the step.
};

/// An access to a place for which threads race. An atomic section can have several for one place.
struct RacyAccess {
  PlaceId place = None;
  Mode mode = PlainRead;
  Address site = None; ///< The instruction of the program that makes it.
  friend bool operator==(const RacyAccess &, const RacyAccess &) = default;
};

/// A failed assertion, or undefined behavior.
struct Failure {
  const char *what = "";
  std::string detail;
  llvm::SMRange range;
};

/// The row of the addresses in a thread's calls, and above it the number of that thread. Threads that a search
/// exchanges have the number 0 here.
using Point = uint64_t;

struct Step {
  /// Only a step that moves has a successor. A thread stops before it would end the program or the run, so that the
  /// others get to do all that they could have done before.
  enum class End : uint8_t { Moves, Blocks, Stops };
  End end = End::Moves;
  ThreadId thread = 0;
  uint32_t variant = 0; ///< Its position among the steps of that thread.
  bool isSpurious = false;
  bool seesAll = false;               ///< It has gone through the whole state, and so depends on more than its givens.
  bool isRepeated = false;            ///< An earlier outlook has had the same step.
  ThreadId holder = 0;                ///< If it blocks and only one thread can help, this is that thread.
  Obstacle obstacle = Obstacle::Lock; ///< What it waits for, if it blocks.
  Stop stop = Stop::Exit;             ///< Why it stops, if it does.
  bool joinsAny = false;              ///< It joins any one of some equal threads, or waits to do so.
  bool hasEffect = false;             ///< It changes data that other threads can see, or lets one of them go on.
  bool isGuessed = false;             ///< It may be no step of the program.
  /// Only a machine that is not exact tells these bits. A thread has finitely many steps with the first. An endless run
  /// has infinitely many with the second, which repeat an unbounded loop (BoundedLoops.h) or start a thread.
  using Repeats = uint8_t;
  static constexpr Repeats Finitely = 1, WithoutBound = 2;
  Repeats repeats = 0;
  /// It blocks while another thread holds this lock, after so many of its uses.
  PlaceId awaitedLock = None;
  size_t usesBeforeLock = 0;
  /// This is the value of a semaphore, or the count of sleepers of a condition variable. The step does only one thing
  /// with it. A post and an early signal can come before any other such steps.
  PlaceId counter = None;
  enum class Counting : uint8_t { Waits, Posts, SleepsOrWakes, SignalsEarly } counting = Counting::Waits;
  /// The outermost loop of the program that it repeats, and the depth of that call.
  Address round = None;
  uint32_t depthOfRound = 0;
  Word base = 0; ///< The state before, without the pointers and the values of inputs that the step rules out.
  std::vector<Use> uses;
  std::vector<StateStore::Change> givens; ///< All that it has taken from that state, unless it sees all.
  llvm::SmallVector<RacyAccess, 1> racyAccesses;
  std::optional<Failure> fault;
  /// The step leaves a point, and leads to the next of its own thread and to the first of each that it starts.
  Point point = 0;
  llvm::SmallVector<Point, 2> nextPoints;

  /// A false assumption says that there is no such run, and not that the program ends.
  bool isRefuted() const { return end == End::Stops && stop == Stop::Assumption; }
  /// The assumption may be about what other threads write. Programs for verifiers wait in that way.
  bool mayWaitByAssumption() const {
    return isRefuted() &&
           (!racyAccesses.empty() || llvm::any_of(uses, [](const Use &used) { return used.modes & AtomicRead; }));
  }
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEP_H
