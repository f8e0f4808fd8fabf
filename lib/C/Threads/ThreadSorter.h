//===- ThreadSorter.h - One state for all orders of equal threads ---------===//
//
// Exchanging the numbers of two threads, with all that these own and all that refers to them, changes nothing in what a
// program does (Ip and Dill, "Better verification through symmetry", 1996). A signature sums up what a thread owns.
// Threads with one signature keep their order, so a few equal states may remain apart.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_THREADSORTER_H
#define TENON_LIB_C_THREADS_THREADSORTER_H

#include "StepMachine.h"

namespace tenon::seq::threads {

class ThreadSorter {
public:
  explicit ThreadSorter(StepMachine &machine) : machine(machine) {}

  /// Gives the threads other numbers, so that they stand in the order of their routines and their signatures.
  /// Whether they sleep decides last, so states that differ only in that have their threads in one order.
  Word sorted(Word state);
  /// For each thread, a hash of all that it owns. It is 0 if the thread cannot be exchanged without changing something
  /// else, because it is `main`, is named in the state, or names a thread.
  std::vector<uint64_t> kindsIn(Word state);
  /// A hash of a state, without who sleeps.
  uint64_t hashIfAwake(Word state);
  /// This has to be called when the machine's places have changed.
  void forget();

private:
  struct Signature {
    uint64_t hash = 0, sleep = 0; ///< The second is for where it sleeps, and the first for all the rest.
    uint32_t references = 0;      ///< So many of its places speak of threads, which the hash does not tell apart.
  };

  uint64_t blindHash(Word word);
  void sign(Word state);
  Word exchange(Word state, llvm::ArrayRef<ThreadId> targets);

  StepMachine &machine;
  Word lastState = 0;
  uint64_t awakeHash = 0;            ///< Of that state.
  std::vector<Signature> signatures; ///< By thread, in the last state.
  llvm::DenseMap<Word, uint64_t> blindHashes;
};

/// For each thread of a sorted state with these kinds, how many threads directly before it are just like it.
std::vector<uint32_t> twinsAmong(llvm::ArrayRef<uint64_t> kinds);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_THREADSORTER_H
