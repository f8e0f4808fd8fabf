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
  Value value = {}; ///< What the place holds after the step.
};

/// A failed assertion, or undefined behavior.
struct Fault {
  const char *what = "";
  std::string detail;
  llvm::SMRange range;
};

/// Why some runs are not followed.
struct Gap {
  enum class Kind { Threads, Blocks, Calls, Inputs, Address, Time, Type, Library, Section, Width };
  Kind kind = Kind::Threads;
  llvm::SMRange range;
};

struct Step {
  /// Only a step that moves has a successor. A thread stops before it would end the program or the run, so that the
  /// others get to do all that they could have done before.
  enum class End : uint8_t { Moves, Blocks, Stops };
  End end = End::Moves;
  ThreadId thread = 0;
  uint32_t variant = 0; ///< Its position among the steps of that thread.
  bool isSpurious = false;
  bool seesAll = false;    ///< It has gone through the whole state, and so depends on more than its uses.
  bool isRepeated = false; ///< The outlook before has had the same step.
  ThreadId holder = 0;     ///< If it blocks and only one thread can help, this is that thread.
  Word base = 0;           ///< The state before, without the pointers and the values of inputs that the step rules out.
  std::vector<Use> uses;
  std::optional<Fault> fault;
  /// A point is the row of a thread's number and of the addresses in its calls. The step leaves one, and leads to the
  /// next of its own thread and to the first of each that it starts.
  Word point = 0;
  llvm::SmallVector<Word, 2> nextPoints;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEP_H
