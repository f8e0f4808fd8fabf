//===- tenon/Engines/Cluster/Ranks.h - The processes of an MPI job --------===//

#ifndef TENON_ENGINES_CLUSTER_RANKS_H
#define TENON_ENGINES_CLUSTER_RANKS_H

#include "llvm/ADT/ArrayRef.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace tenon {

/// A wrapper around the MPI calls that Tenon needs. Every rank must make the same calls in the same order, from one
/// thread at a time. A rank sleeps while it waits for others. An MPI failure ends the job.
class Ranks {
public:
  /// Joins the MPI job. A process can do this only once, and the same thread must destroy the object.
  Ranks();
  ~Ranks();
  Ranks(const Ranks &) = delete;
  Ranks &operator=(const Ranks &) = delete;

  unsigned currentRank() const { return ownRank; }
  unsigned count() const { return rankCount; }

  /// Copies the `words` of rank 0 to every rank.
  void broadcast(std::vector<uint64_t> &words);
  /// Returns the concatenated `words` of all ranks on this machine.
  static std::vector<uint64_t> gatherOnThisMachine(llvm::ArrayRef<uint64_t> words);
  /// Replaces `bits` by their bitwise OR over all ranks.
  void reduceBitwiseOr(llvm::MutableArrayRef<uint64_t> bits);
  /// Starts filling `all` with the value of each rank. Both arguments stay in use until wait() returns.
  template <typename T> void startGathering(const T &value, std::vector<T> &all) {
    static_assert(std::is_trivially_copyable_v<T>);
    all.resize(count());
    startGathering(&value, all.data(), sizeof(T));
  }
  /// Starts sending `out` to a rank, and receiving from it into `in`. Both buffers stay in use until wait() returns.
  void startExchange(unsigned rank, llvm::ArrayRef<uint64_t> out, llvm::MutableArrayRef<uint64_t> in);
  /// Returns true if all started transfers are complete. MPI may make progress only while it is polled.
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
