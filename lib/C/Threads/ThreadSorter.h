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
  Word sorted(Word state);
  /// For each thread of a sorted state, how many threads directly before it are just like it.
  std::vector<uint32_t> twinsIn(Word state);
  /// This has to be called when the machine's places have changed.
  void forget();

private:
  struct Signature {
    uint64_t hash = 0;
    uint32_t references = 0; ///< So many of its places speak of threads, which the hash does not tell apart.
  };

  uint64_t blindHash(Word word);
  void sign(Word state);
  Word exchange(Word state, llvm::ArrayRef<ThreadId> targets);

  StepMachine &machine;
  Word lastState = 0;
  std::vector<Signature> signatures; ///< By thread, in the last state.
  llvm::DenseMap<Word, uint64_t> blindHashes;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_THREADSORTER_H
