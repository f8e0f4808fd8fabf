//===- Ranks.cpp - The processes of an MPI job ----------------------------===//

#include "tenon/Engines/Cluster/Ranks.h"

#include "llvm/Support/ErrorHandling.h"

#include <chrono>
#include <numeric>
#include <thread>

// Skip MPI's C++ bindings, which would need another library.
#define OMPI_SKIP_MPICXX
#define MPICH_SKIP_MPICXX
#include <mpi.h>

namespace tenon {

struct Ranks::Requests {
  std::vector<MPI_Request> pending;
  MPI_Request *add() { return &pending.emplace_back(); }
};

Ranks::Ranks() : requests(std::make_unique<Requests>()) {
  int provided = 0;
  MPI_Init_thread(nullptr, nullptr, MPI_THREAD_SERIALIZED, &provided);
  if (provided < MPI_THREAD_SERIALIZED)
    llvm::report_fatal_error("this MPI cannot be used by a program with threads", /*gen_crash_diag=*/false);
  MPI_Comm_rank(MPI_COMM_WORLD, &ownRank);
  MPI_Comm_size(MPI_COMM_WORLD, &rankCount);
}

Ranks::~Ranks() {
  MPI_Finalize();
}

/// Calls `start` on pieces of `words` that are small enough for MPI, whose counts have type `int`.
template <typename Start> static void forEachMpiChunk(llvm::MutableArrayRef<uint64_t> words, Start start) {
  constexpr size_t MaxChunkWords = size_t(1) << 27;
  for (size_t at = 0; at < words.size(); at += MaxChunkWords)
    start(&words[at], static_cast<int>(std::min(MaxChunkWords, words.size() - at)));
}

void Ranks::broadcast(std::vector<uint64_t> &words) {
  auto start = [&](uint64_t *piece, int n) { MPI_Ibcast(piece, n, MPI_UINT64_T, 0, MPI_COMM_WORLD, requests->add()); };
  uint64_t size = words.size();
  start(&size, 1);
  wait();
  words.resize(size);
  forEachMpiChunk(words, start);
  wait();
}

std::vector<uint64_t> Ranks::gatherOnThisMachine(llvm::ArrayRef<uint64_t> words) {
  MPI_Comm machine = MPI_COMM_NULL;
  MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, 0, MPI_INFO_NULL, &machine);
  int rankCount = 0, size = static_cast<int>(words.size());
  MPI_Comm_size(machine, &rankCount);
  std::vector<int> sizes(rankCount), starts(rankCount);
  MPI_Allgather(&size, 1, MPI_INT, sizes.data(), 1, MPI_INT, machine);
  std::exclusive_scan(sizes.begin(), sizes.end(), starts.begin(), 0);
  std::vector<uint64_t> all(starts.back() + sizes.back());
  MPI_Allgatherv(words.data(), size, MPI_UINT64_T, all.data(), sizes.data(), starts.data(), MPI_UINT64_T, machine);
  MPI_Comm_free(&machine);
  return all;
}

void Ranks::reduceBitwiseOr(llvm::MutableArrayRef<uint64_t> bits) {
  forEachMpiChunk(bits, [&](uint64_t *piece, int n) {
    MPI_Iallreduce(MPI_IN_PLACE, piece, n, MPI_UINT64_T, MPI_BOR, MPI_COMM_WORLD, requests->add());
  });
  wait();
}

void Ranks::startGathering(const void *value, void *all, int bytes) {
  MPI_Iallgather(value, bytes, MPI_BYTE, all, bytes, MPI_BYTE, MPI_COMM_WORLD, requests->add());
}

void Ranks::startExchange(unsigned rank, llvm::ArrayRef<uint64_t> out, llvm::MutableArrayRef<uint64_t> in) {
  int peer = static_cast<int>(rank);
  MPI_Irecv(in.data(), static_cast<int>(in.size()), MPI_UINT64_T, peer, 0, MPI_COMM_WORLD, requests->add());
  MPI_Isend(out.data(), static_cast<int>(out.size()), MPI_UINT64_T, peer, 0, MPI_COMM_WORLD, requests->add());
}

bool Ranks::poll() {
  int isDone = 0;
  MPI_Testall(static_cast<int>(requests->pending.size()), requests->pending.data(), &isDone, MPI_STATUSES_IGNORE);
  if (isDone)
    requests->pending.clear();
  return isDone;
}

/// Polls and sleeps, because MPI_Wait would spin on a core that the awaited rank may need. Each sleep is a fraction of
/// the time waited so far, so it adds little delay.
void Ranks::wait() {
  using Clock = std::chrono::steady_clock;
  constexpr Clock::duration SpinTime = std::chrono::microseconds(50), LongestSleep = std::chrono::milliseconds(10);
  for (Clock::time_point begin = Clock::now(); !poll();)
    if (Clock::duration waited = Clock::now() - begin; waited > SpinTime)
      std::this_thread::sleep_for(std::min(waited / 8, LongestSleep));
}

} // namespace tenon
