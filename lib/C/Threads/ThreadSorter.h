//===- ThreadSorter.h - Symmetry reduction by sorting threads -------------===//
//
// Swapping the numbers of two threads, with all that they own and all that refers to them, does not change what a
// program does (Ip and Dill, "Better verification through symmetry", 1996). Threads are sorted by a signature, which is
// a hash of what they own. Threads with the same signature keep their order, so a few symmetric states may remain
// distinct.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_THREADSORTER_H
#define TENON_LIB_C_THREADS_THREADSORTER_H

#include "StepMachine.h"

namespace tenon::seq::threads {

class ThreadSorter {
public:
  explicit ThreadSorter(StepMachine &machine) : machine(machine) {}

  /// Renumbers the threads in the order of their start routines and signatures. Where a thread sleeps is compared last,
  /// so states that differ only in which threads sleep get the same order.
  Word sortThreads(Word state);
  /// Returns a hash of each thread's local state, so that identical threads have equal hashes. The hash is 0 if the
  /// thread cannot be swapped without changing something else: it is `main`, is referred to in the state, or refers to
  /// a thread.
  std::vector<uint64_t> threadHashesIn(Word state);
  /// Returns a hash of a state that ignores which threads sleep.
  uint64_t hashIgnoringSleep(Word state);
  /// Clears the cached hashes. Call it whenever the machine's places have changed.
  void clearCache();

private:
  struct Signature {
    uint64_t hash = 0,
             sleepHash = 0; ///< `sleepHash` covers where the thread sleeps, and `hash` the rest of its local state.
    uint32_t threadReferenceCount =
        0; ///< The number of the thread's locations that refer to threads. The hashes ignore which threads those are.
  };

  uint64_t hashWithoutThreadIds(Word word);
  void updateSignatures(Word state);
  Word permuteThreads(Word state, llvm::ArrayRef<ThreadId> targets);

  StepMachine &machine;
  Word lastState = 0;
  uint64_t lastHashIgnoringSleep = 0; ///< The hashIgnoringSleep() of `lastState`.
  std::vector<Signature> signatures;  ///< The signature of each thread in `lastState`.
  llvm::DenseMap<Word, uint64_t> hashesWithoutThreadIds;
};

/// Returns, for each thread of a sorted state, the number of identical threads directly before it. For example, the
/// hashes A A A B give 0 1 2 0.
std::vector<uint32_t> countIdenticalThreadsBefore(llvm::ArrayRef<uint64_t> kinds);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_THREADSORTER_H
