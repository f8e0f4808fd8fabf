//===- OrderedSearch.h - Deterministic parallel breadth-first search ------===//
//
// A breadth-first search that visits the states in the same order with any number of threads. The queue is cut into
// blocks. Any thread computes the successors of a block and looks them up in the table, so the numbers that the table
// gives differ from run to run. The calling thread reads the blocks in order, and it alone adds to the queue.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_ORDEREDSEARCH_H
#define TENON_LIB_CORE_SEARCH_ORDEREDSEARCH_H

#include "Product.h"
#include "StateStore.h"

#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/ScopeExit.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <shared_mutex>

namespace tenon::detail {

/// A function that appends the successors of a state to a buffer. They must depend only on the state. Each thread uses
/// its own copy of the function.
template <unsigned Words>
using SuccessorFunction = std::function<void(Expander<Words> &, const uint64_t *, SuccessorBuffer &)>;

/// The progress of a breadth-first search from state 0.
struct Frontier {
  std::deque<StateId> queue{0};
  std::vector<bool> seen{true};
  uint64_t foundCount = 1, visitedCount = 0, transitions = 0, depth = 0, levelEnd = 1;
  double representedStates =
      0; ///< Under symmetry reduction, an estimate of how many concrete states the visited states represent.
};

/// Grows a state table that `jobs` threads insert into. None of them may use it meanwhile. Returns false on failure,
/// after which the table is unusable.
template <unsigned Words> bool growTable(StateTable<Words> &table, unsigned jobs, const Budget &budget) {
  if (!table.beginGrowth(budget))
    return false;
  std::atomic<unsigned> next = 0, grown = 0;
  auto work = [&](unsigned) {
    for (unsigned writer = next++; writer < jobs; writer = next++)
      grown += table.growShare(writer, budget);
  };
  std::vector<Thread> threads = startThreads(table.size(0) == table.size() ? 1 : jobs, work);
  work(0);
  threads.clear();
  return grown == jobs;
}

/// Finds or inserts successor states in a state table, in batches so that memory can be prefetched. Each inserting
/// thread needs its own object.
class SuccessorLookup {
public:
  /// Inserts the buffer's successors into the table, and sets `out` to the transitions with their state numbers. Does
  /// nothing unless the result is Room::Enough.
  template <unsigned Words>
  Room run(StateTable<Words> &table, unsigned writer, const Budget &budget, SuccessorBuffer &buffer,
           std::vector<Transition> &out) {
    if (Room room = table.reserve(writer, buffer.size(), budget); room != Room::Enough)
      return room;
    out.resize(buffer.size());
    for (size_t first = 0; first < out.size(); first += tuning::SuccessorLookupBatch) {
      size_t n = std::min(tuning::SuccessorLookupBatch, out.size() - first);
      for (size_t k = 0; k < n; ++k) {
        hashes[k] = table.hash(buffer.vector(first + k));
        slots[k] = table.home(hashes[k]);
        table.prefetchSlot(slots[k]);
      }
      for (size_t k = 0; k < n; ++k)
        slots[k] = table.probe(slots[k], hashes[k]);
      for (size_t k = 0, i = first; k < n; ++k, ++i)
        out[i] = {buffer.action(i),
                  buffer.isError(i) ? ErrorState : table.insertFrom(slots[k], hashes[k], buffer.vector(i), writer)};
    }
    assert((!hasExpensiveChecks() || hasAll(table, buffer, [&](size_t i) { return buffer.vector(i); })) &&
           "a stored state is found again");
    return Room::Enough;
  }

private:
  uint64_t hashes[tuning::SuccessorLookupBatch] = {};
  uint32_t slots[tuning::SuccessorLookupBatch] = {};
};

/// What one thread needs to expand states.
template <unsigned Words> struct alignas(64) SuccessorJob {
  SuccessorJob(const Product &source, unsigned number, SuccessorFunction<Words> function)
      : writer(number), successors(std::move(function)), expander(source), buffer(source.words()) {}
  unsigned writer;
  SuccessorFunction<Words> successors;
  Expander<Words> expander;
  SuccessorBuffer buffer;
  SuccessorLookup lookup;
};

template <unsigned Words> class OrderedSearch {
public:
  /// The table `known` must have been created for `jobCount` inserting threads.
  OrderedSearch(const Product &source, StateTable<Words> &known, const Budget &limits, unsigned jobCount,
                SuccessorFunction<Words> function)
      : product(source), table(known), budget(limits), jobs(jobCount), callerJob(source, 0, std::move(function)) {}

  /// Calls `visit(s, row, newStates)` for each state of the queue, until it returns false. `newStates` are the targets
  /// in `row` that have just joined the queue. Call this only once.
  template <typename Visitor> Budget::Limit run(Frontier &frontier, Visitor visit);

private:
  struct alignas(64) Block {
    std::vector<StateId> sources;
    std::vector<Transition> transitions;
    std::vector<size_t> rowEnds;
    Work work = 0;
    bool isReady = false;
  };
  using Job = SuccessorJob<Words>;

  void startWorkers();
  void issueBlocks(const Frontier &frontier);
  void expandBlock(Block &block, Job &job);
  void workUntil(const bool &isDone, std::condition_variable &news, Job &job);
  template <typename Visitor> bool visitBlock(const Block &block, Frontier &frontier, Visitor &visit);

  const Product &product;
  StateTable<Words> &table;
  const Budget &budget;
  unsigned jobs;
  Job callerJob;
  size_t statesInFlight = 0; ///< The number of states at the front of the queue that are in blocks.
  size_t blockSize = 1;
  std::vector<StateId> newStates;

  std::vector<Block> blockRing{1};
  /// The numbers of blocks handed out, claimed by a thread, and passed to the visitor.
  size_t issuedBlocks = 0, claimedBlocks = 0, visitedBlocks = 0;
  bool isShuttingDown = false;
  std::atomic<bool> hasFailed = false;
  std::mutex mutex;
  std::shared_mutex growthMutex;
  std::condition_variable hasWork, hasResult;
  std::vector<Thread> threads;
};

/// Starts the worker threads. No block of states may be in progress, because the ring buffer of blocks is resized.
template <unsigned Words> void OrderedSearch<Words>::startWorkers() {
  blockRing.resize(jobs * tuning::OrderedSearchBlocksPerThread);
  // Each thread makes its own copy of the successor function, which avoids false sharing.
  auto pattern = std::make_shared<const SuccessorFunction<Words>>(callerJob.successors);
  threads = startThreads(jobs, [this, pattern](unsigned number) {
    Job job(product, number, *pattern);
    workUntil(isShuttingDown, hasWork, job);
  });
}

/// Cuts blocks of states from the queue, and offers them to the worker threads. Waking a thread costs about as much as
/// expanding a block, so many blocks are issued at once, and a single block wakes no thread.
template <unsigned Words> void OrderedSearch<Words>::issueBlocks(const Frontier &frontier) {
  size_t waiting = issuedBlocks - visitedBlocks, size = frontier.foundCount - frontier.visitedCount, end = issuedBlocks;
  if (waiting > blockRing.size() / 2 || size - statesInFlight < waiting * blockSize)
    return;
  for (; end - visitedBlocks < blockRing.size() && statesInFlight < size; ++end) {
    Block &block = blockRing[end % blockRing.size()];
    block.isReady = false;
    block.sources.resize(std::min(blockSize, size - statesInFlight));
    for (StateId &s : block.sources)
      s = frontier.queue[statesInFlight++];
  }
  std::unique_lock lock(mutex);
  issuedBlocks = end;
  lock.unlock();
  if (end - visitedBlocks > 1)
    hasWork.notify_all();
}

template <unsigned Words> void OrderedSearch<Words>::expandBlock(Block &block, Job &job) {
  job.buffer.clear();
  block.rowEnds.clear();
  for (StateId s : block.sources) {
    job.successors(job.expander, table.vector(s), job.buffer);
    block.rowEnds.push_back(job.buffer.size());
  }
  block.work = product.workOf(block.sources.size(), job.buffer.size()) + std::exchange(job.buffer.reductionWork, 0);
  auto lookUp = [&] {
    auto lock = jobs > 1 ? std::shared_lock(growthMutex) : std::shared_lock(growthMutex, std::defer_lock);
    return hasFailed ? Room::OutOfMemory : job.lookup.run(table, job.writer, budget, job.buffer, block.transitions);
  };
  for (Room room = lookUp(); room != Room::Enough && !hasFailed; room = lookUp()) {
    std::lock_guard lock(growthMutex);
    hasFailed = hasFailed || room == Room::OutOfMemory || (table.wantsGrowth() && !growTable(table, jobs, budget));
  }
}

template <unsigned Words>
void OrderedSearch<Words>::workUntil(const bool &isDone, std::condition_variable &news, Job &job) {
  std::unique_lock lock(mutex);
  while (!isDone) {
    if (claimedBlocks == issuedBlocks) {
      news.wait(lock, [&] { return isDone || claimedBlocks != issuedBlocks; });
      continue;
    }
    Block &block = blockRing[claimedBlocks++ % blockRing.size()];
    lock.unlock();
    expandBlock(block, job);
    lock.lock();
    block.isReady = true;
    hasResult.notify_one();
  }
}

template <unsigned Words>
template <typename Visitor>
bool OrderedSearch<Words>::visitBlock(const Block &block, Frontier &frontier, Visitor &visit) {
  statesInFlight -= block.sources.size();
  size_t known = frontier.seen.size();
  for (size_t k = 0, begin = 0; k < block.sources.size(); begin = block.rowEnds[k++]) {
    llvm::ArrayRef<Transition> row(block.transitions.data() + begin, block.rowEnds[k] - begin);
    if (frontier.visitedCount++ == frontier.levelEnd) {
      ++frontier.depth;
      frontier.levelEnd = frontier.foundCount;
    }
    frontier.queue.pop_front();
    newStates.clear();
    for (const Transition &t : row) {
      if (t.target < known ? frontier.seen[t.target] : t.target == ErrorState)
        continue;
      if (t.target >= known) {
        known = t.target + tuning::OrderedSearchBlockSuccessors;
        frontier.seen.resize(known);
      }
      frontier.seen[t.target] = true;
      frontier.queue.push_back(t.target);
      newStates.push_back(t.target);
    }
    frontier.foundCount += newStates.size();
    frontier.transitions += row.size();
    if (!visit(block.sources[k], row, llvm::ArrayRef(newStates)))
      return false;
  }
  return true;
}

template <unsigned Words>
template <typename Visitor>
Budget::Limit OrderedSearch<Words>::run(Frontier &frontier, Visitor visit) {
  auto dismiss = [&] {
    std::unique_lock lock(mutex);
    isShuttingDown = true;
    lock.unlock();
    hasWork.notify_all();
    threads.clear();
  };
  llvm::scope_exit atExit(dismiss);
  Work unpaid = product.setUpWork();
  for (size_t nextCheck = 0; !frontier.queue.empty();) {
    if (!budget.allowsStates(frontier.foundCount))
      return Budget::Limit::Memory;
    if (frontier.visitedCount >= nextCheck || unpaid >= 4 * tuning::SearchWorkBatch) {
      nextCheck = frontier.visitedCount + tuning::OrderedSearchPollInterval;
      budget.progress({frontier.foundCount,
                       frontier.transitions,
                       frontier.depth,
                       frontier.representedStates,
                       {},
                       frontier.queue.size()});
      if (Budget::Limit limit = budget.spend(std::exchange(unpaid, 0)); limit != Budget::Limit::None)
        return limit;
    }
    // Start the threads only after some work, so that small searches do not pay for them.
    if (jobs > 1 && blockRing.size() == 1 &&
        frontier.transitions >= tuning::OrderedSearchBlocksPerThread * tuning::OrderedSearchBlockSuccessors)
      startWorkers();
    issueBlocks(frontier);
    Block &block = blockRing[visitedBlocks++ % blockRing.size()];
    if (blockRing.size() == 1) {
      ++claimedBlocks;
      expandBlock(block, callerJob);
    } else {
      workUntil(block.isReady, hasResult, callerJob);
    }
    unpaid += block.work;
    if (hasFailed || !visitBlock(block, frontier, visit))
      break;
    blockSize = 1 + tuning::OrderedSearchBlockSuccessors * block.sources.size() /
                        (block.sources.size() + block.transitions.size());
  }
  // Join the workers before reading `hasFailed`, because a block that is no longer needed can still fail to grow the
  // table.
  dismiss();
  budget.spend(unpaid);
  return hasFailed ? budget.causeOfFailure() : Budget::Limit::None;
}

/// Inserts the initial state into a table. Returns false if there is no room.
template <unsigned Words>
bool insertInitialState(StateTable<Words> &table, const std::vector<uint64_t> &initial, const Budget &budget) {
  if (!table.reserve(1, budget))
    return false;
  uint64_t hash = table.hash(initial.data());
  table.insertFrom(table.home(hash), hash, initial.data());
  return true;
}

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_ORDEREDSEARCH_H
