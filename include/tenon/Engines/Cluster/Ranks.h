//===- tenon/Engines/Cluster/Ranks.h - The processes of an MPI job --------===//

#ifndef TENON_ENGINES_CLUSTER_RANKS_H
#define TENON_ENGINES_CLUSTER_RANKS_H

#include "llvm/ADT/ArrayRef.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace tenon {

/// All that Tenon needs of MPI. Every rank has to make the same calls in the same order, from one thread at a time. A
/// rank that waits for others sleeps. A failure of MPI ends the job.
class Ranks {
public:
  /// Joins the job. A process can do that once, and the same thread has to destroy the object.
  Ranks();
  ~Ranks();
  Ranks(const Ranks &) = delete;
  Ranks &operator=(const Ranks &) = delete;

  unsigned own() const { return ownRank; }
  unsigned count() const { return rankCount; }

  /// Gives every rank the words of rank 0.
  void broadcast(std::vector<uint64_t> &words);
  /// Returns the words of all ranks on this machine, one after the other.
  static std::vector<uint64_t> gatherOnThisMachine(llvm::ArrayRef<uint64_t> words);
  /// Sets each bit that some rank has set.
  void unite(llvm::MutableArrayRef<uint64_t> bits);
  /// Starts to fill `all` with the value of each rank. Both are in use until wait() returns.
  template <typename T> void startGathering(const T &value, std::vector<T> &all) {
    static_assert(std::is_trivially_copyable_v<T>);
    all.resize(count());
    startGathering(&value, all.data(), sizeof(T));
  }
  /// Starts to send `out` to a rank, and to receive at most `in` from it. Both are in use until wait() returns.
  void startExchange(unsigned rank, llvm::ArrayRef<uint64_t> out, llvm::MutableArrayRef<uint64_t> in);
  /// Whether all that was started is complete. MPI may move data only while it is asked.
  bool poll();
  void wait();

private:
  struct Requests;
  void startGathering(const void *value, void *all, int bytes);

  std::unique_ptr<Requests> requests;
  int ownRank = 0, rankCount = 1;
};

} // namespace tenon

#endif // TENON_ENGINES_CLUSTER_RANKS_H
