//===- StubbornSets.h - Partial-order reduction by stubborn sets ----------===//
//
// The search takes only the steps of a stubborn set of threads (Valmari, "Stubborn sets for reduced state space
// generation", 1991): nothing that the other threads can do in the future conflicts with these steps. With pointers, a
// static analysis says little about future accesses. So they are learned from the steps that the search has seen, for
// each program point of each thread.
//
// Symmetric threads share what is learned. An access is then described by its Place::symmetryClass, and by whether the
// thread accesses its own copy of the location or that of another thread.
//
// A proof with symmetric threads uses three more rules:
// - While a thread of the set holds a lock, the others get no further than their next wait for that lock.
// - A post of a semaphore can be moved before any number of waits and posts, and so can most signals
//   (StepSleepers.cpp).
// - No thread reads through an argument before `main` has started a thread with it.
//
// A search that learns nothing new has missed nothing. Proof: take a shortest run from one of its states that ends with
// an unknown access. All earlier steps are known, so they commute with the stubborn steps. The search ignores no thread
// forever, so it reaches a state with a shorter such run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STUBBORNSETS_H
#define TENON_LIB_C_THREADS_STUBBORNSETS_H

#include "NextSteps.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

class StubbornSets {
public:
  explicit StubbornSets(StepMachine &machine) : machine(machine) {}

  void clear();
  /// Records the accesses of the steps, and returns true if any of them is new.
  bool learnAccesses(const NextSteps &nextSteps);
  bool learnAccesses(const Step &step, bool isAlone = false);
  /// Returns true if no other thread can conflict with the steps of the thread at `position`, except by waiting for or
  /// posting the same semaphore. `nextSteps` must be the last one passed to learnAccesses().
  bool conflictsOnlyOnSemaphore(const NextSteps &nextSteps, size_t position) const;
  /// Returns true if a thread of the state last passed to learnAccesses() may ever copy, initialize or overwrite the
  /// lock that this step takes.
  bool mayRaceForLock(const Step &step) const;
  /// Returns true if `steps` form a stubborn set by themselves. They must be all next steps of the thread at
  /// `position`, after only that thread has run from the state of `nextSteps`. That must be the last one passed to
  /// learnAccesses(). `twins` identifies the symmetric threads that `nextSteps` omits.
  bool formsStubbornSetAlone(const NextSteps &nextSteps, llvm::ArrayRef<uint32_t> twins, size_t position,
                             llvm::ArrayRef<Step> steps) const;

  struct StubbornSet {
    llvm::BitVector threads;         ///< The threads in the set, by their positions in NextSteps.
    std::optional<size_t> keyThread; ///< The position of a thread in the set that is sure to be enabled, or none if the
                                     ///< set has all enabled threads.
  };
  /// Returns a stubborn set with the fewest enabled threads. `nextSteps` must be the last one passed to
  /// learnAccesses(). Ties favor the first thread of `nextSteps`, which makes runs easy to read. With `byNumber`, they
  /// favor the lowest thread number, so that different runs are likelier to reach the same states.
  StubbornSet chooseSmallest(const NextSteps &nextSteps, bool byNumber);

private:
  /// The kinds of access. A set of accesses has one bit of each kind for each memory location, or for each class of
  /// symmetric locations.
  enum AccessKind : uint8_t {
    AnyAccess,
    Write,
    NonCounterAccess,
    PlainAccessToInternal,
    ReadThroughArgument,
    AccessKindCount
  };
  struct FutureAccesses {
    llvm::BitVector accessBits;
    llvm::SmallVector<uint32_t, 2> predecessors;
    bool has(size_t bit) const { return bit < accessBits.size() && accessBits[bit]; }
  };
  /// For each program point, the accesses that a thread may make from there on, assuming that it never acquires
  /// `unavailableLock` (unless that is None).
  struct FutureAccessTable {
    PlaceId unavailableLock = None;
    std::vector<FutureAccesses> accessesByPoint = {};
    llvm::DenseSet<std::pair<ProgramPoint, ProgramPoint>> edges = {};
    /// Adds an access to the future accesses of a program point and of all points that lead to it. Returns true if the
    /// access is new.
    bool addFutureAccess(uint32_t point, size_t bit) {
      bool isNew = !accessesByPoint[point].has(bit);
      if (isNew)
        propagateToPredecessors(point, bit);
      return isNew;
    }
    void propagateToPredecessors(uint32_t point, size_t bit);
  };
  uint32_t pointIndexOf(ProgramPoint point);
  size_t firstAccessBitOf(PlaceId place, ThreadId user) const;
  bool addTableForLock(PlaceId lock);
  bool isPartOfJoin(const Step &step, const PlaceAccess &used) const;
  bool learnAccesses(FutureAccessTable &table, const Step &step, bool isAlone);
  const FutureAccessTable &accessTableFor(const Step &step) const;
  bool initializesThreadArgument(const Step &step, PlaceId place) const;
  bool mayConflict(const FutureAccessTable &table, size_t position, ThreadId thread, llvm::ArrayRef<Step> steps,
                   bool waitsCommute = false) const;
  bool isClosedUnderConflicts(const NextSteps &nextSteps, const StubbornSet &set) const;

  StepMachine &machine;
  std::vector<FutureAccessTable> futureAccessTables = {FutureAccessTable()};
  llvm::DenseMap<ProgramPoint, uint32_t> pointIds;
  std::vector<uint32_t> currentPoints; ///< The program point of each thread in `lastLearnedState`.
  Word lastLearnedState = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STUBBORNSETS_H
