//===- Futures.h - Which threads need not move yet ------------------------===//
//
// The search takes only the steps of a stubborn set of threads (Valmari, "Stubborn sets for reduced state space
// generation", 1991): nothing that the others can do in the future conflicts with these steps. With pointers, the text
// says little about that future. So it is learned from the steps that the search has seen, for each point of each
// thread.
//
// Threads that a search exchanges share what is learned. It then speaks of the roles of their places, and of whether a
// thread uses its own or that of another.
//
// A proof with equal threads knows three more rules. While a thread of the set holds a lock, the others get no further
// than to their next wait for that lock. A post of a semaphore can come before any number of waits and posts, and so
// can most signals (StepSleepers.cpp). And no thread reads through an argument before `main` has started one with it.
//
// A search that learns nothing new has missed nothing. For take a shortest run, from one of its states, that ends with
// an unknown use. All steps before that one are known, and so they commute with the stubborn steps. The search ignores
// no thread for ever, so it gets to a state with a shorter such run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_FUTURES_H
#define TENON_LIB_C_THREADS_FUTURES_H

#include "Outlook.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

class Futures {
public:
  explicit Futures(StepMachine &machine) : machine(machine) {}

  void clear();
  /// Adds what the steps do, and returns whether any of it is new.
  bool learn(const Outlook &outlook);
  bool learn(const Step &step, bool isAlone = false);
  /// Whether the others have nothing to do with the steps at a position, except that they wait for the same semaphore
  /// or post it. learn() must have seen this outlook last.
  bool isOnlyCounting(const Outlook &outlook, size_t position) const;
  /// Whether a thread of the last outlook may ever copy, initialize or overwrite the lock that this step takes.
  bool mayRaceForLock(const Step &step) const;
  /// Whether these are a stubborn set by themselves. They are all steps that the thread at a position has after it has
  /// gone on alone from the outlook, which learn() must have seen last. That has left out some of its `twins`.
  bool needsNoOther(const Outlook &outlook, llvm::ArrayRef<uint32_t> twins, size_t position,
                    llvm::ArrayRef<Step> steps) const;

  struct Stubborn {
    llvm::BitVector threads;   ///< By their positions in the outlook.
    std::optional<size_t> key; ///< This one is sure to move. There is none if the set has all threads that can.
  };
  /// A set with the fewest threads that can move. learn() must have seen this outlook last.
  /// Among equal ones it takes that of the outlook's first thread, which makes runs easy to read. With `byNumber` it
  /// takes that of the least thread, so that runs which have parted come together again.
  Stubborn choose(const Outlook &outlook, bool byNumber);

private:
  /// A role has one bit for each of these.
  enum Bit : uint8_t { AnyUse, Write, OtherThanCounting, PlainUseOfHidden, ReadThroughArgument, BitsOfRole };
  struct Future {
    llvm::BitVector future;
    llvm::SmallVector<uint32_t, 2> predecessors;
    bool has(size_t bit) const { return bit < future.size() && future[bit]; }
  };
  /// What the threads can do without getting a certain lock, if any.
  struct View {
    PlaceId lock = None;
    std::vector<Future> points = {};
    llvm::DenseSet<std::pair<Point, Point>> edges = {};
    /// Adds a use to the future of a point and of all that lead to it. Returns whether it is new.
    bool spread(uint32_t point, size_t bit) {
      bool isNew = !points[point].has(bit);
      if (isNew)
        spreadNew(point, bit);
      return isNew;
    }
    void spreadNew(uint32_t point, size_t bit);
  };
  uint32_t pointFor(Point point);
  size_t bitOf(PlaceId place, ThreadId user) const;
  bool addView(PlaceId lock);
  bool isPartOfJoin(const Step &step, const Use &used) const;
  bool learn(View &view, const Step &step, bool isAlone);
  const View &viewFor(const Step &step) const;
  bool preparesArgument(const Step &step, PlaceId place) const;
  bool mayDisturb(const View &view, size_t position, ThreadId thread, llvm::ArrayRef<Step> steps,
                  bool waitsCommute = false) const;

  StepMachine &machine;
  std::vector<View> views = {View()};
  llvm::DenseMap<Point, uint32_t> pointIds;
  std::vector<uint32_t> present; ///< The points of the last outlook.
  Word presentState = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_FUTURES_H
