//===- StoredRows.h - Successor lists computed in parallel ----------------===//
//
// Stores the *row* (the list of successors) of each state. The state table's per-thread arenas serve as the queue. In
// each iteration the states without a row are cut into segments, which any thread may expand. Numbers and order differ
// from run to run, but a state is always expanded in a later iteration than the state that found it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_STOREDROWS_H
#define TENON_LIB_CORE_SEARCH_STOREDROWS_H

#include "OrderedSearch.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon::detail {

class StoredRows {
public:
  /// The successor lists of a range of states with consecutive numbers.
  struct Segment {
    StateId first, count;
    uint32_t previousInSpan;  ///< 1 + the index of the previous segment in the same range of state numbers (see
                              ///< `lastSegmentOfSpan`), or 0.
    uint32_t *data = nullptr; ///< The count + 1 offsets of the successor lists, followed by their target states.
    llvm::ArrayRef<StateId> row(StateId s) const { return {data + data[s - first], data + data[s - first + 1]}; }
    /// Returns the actions of a state's transitions, in the order of row(). Valid only if hasActions().
    const Action *actions(StateId s) const { return data + data[s - first] + (data[count] - data[0]); }
  };

  explicit StoredRows(unsigned jobs, bool withActions = false) : keepsActions(withActions), jobData(jobs) {}

  bool hasActions() const { return keepsActions; }

  /// Computes successor lists until about `count` states have one. Stops earlier if more than `maxStates` states are
  /// known, if memory gets short, or if the iterations have too few states to be worth threads. `pay` is called before
  /// each iteration to charge the budget. If a limit is returned, the lists must not be read.
  template <unsigned Words>
  Budget::Limit extend(const Product &product, StateTable<Words> &table, const SuccessorFunction<Words> &successors,
                       const Budget &budget, uint64_t count, uint64_t maxStates,
                       llvm::function_ref<Budget::Limit(const SearchProgress &)> pay);

  /// Returns the segment that holds the successors of a state, or null if they are not stored.
  const Segment *find(StateId s) const {
    uint32_t next = s / tuning::StoredRowsSpanStates < lastSegmentOfSpan.size()
                        ? lastSegmentOfSpan[s / tuning::StoredRowsSpanStates]
                        : 0;
    for (; next != 0; next = segments[next - 1].previousInSpan)
      if (s - segments[next - 1].first < segments[next - 1].count)
        return &segments[next - 1];
    return nullptr;
  }
  /// Calls `function` for all segments in parallel. The segments of one iteration of extend() are finished before those
  /// of the next (or with `backwards`, the previous) begin.
  void forEach(bool backwards, llvm::function_ref<void(const Segment &)> function) const {
    for (size_t k = 1; k < iterationStarts.size(); ++k) {
      size_t round = backwards ? iterationStarts.size() - k : k, begin = iterationStarts[round - 1],
             n = iterationStarts[round] - begin;
      parallelFor(n, 32, [&](unsigned, size_t i) { function(segments[begin + (backwards ? n - 1 - i : i)]); });
    }
  }

  uint64_t size() const { return sum(&JobData::assignedStateCount); }
  uint64_t transitions() const { return sum(&JobData::transitions); }
  uint64_t bytes() const { return sum(&JobData::bytes); }
  bool reachesError() const { return sum(&JobData::errors) != 0; }
  /// Returns an exclusive upper bound on the numbers of the states whose successors are stored.
  size_t stateIdBound() const { return lastSegmentOfSpan.size() * tuning::StoredRowsSpanStates; }

private:
  static constexpr size_t StatesPerJobRound = 1024 * tuning::StoredRowsSpanStates;

  /// The data of one job.
  struct alignas(64) JobData {
    uint64_t assignedStateCount =
        0; ///< The number of states inserted by this thread that have been assigned to segments.
    uint64_t transitions = 0, errors = 0, bytes = 0;
    std::vector<Transition> transitionBuffer;
    std::vector<PageBuffer> pages;
    llvm::MutableArrayRef<uint32_t> freePageSpace;
  };

  uint64_t sum(uint64_t JobData::*member) const {
    uint64_t total = 0;
    for (const JobData &share : jobData)
      total += share.*member;
    return total;
  }
  /// Calls `function(job, i)` for each i < n in parallel. A job takes `grain` indices at once, and threads start only
  /// if each gets several such batches.
  void parallelFor(size_t n, size_t grain, llvm::function_ref<void(unsigned, size_t)> function) const {
    std::atomic<size_t> next = 0;
    auto work = [&](unsigned job) {
      for (size_t first; (first = next.fetch_add(grain)) < n;)
        for (size_t i = first; i < std::min(n, first + grain); ++i)
          function(job, i);
    };
    std::vector<Thread> threads = startThreads(std::min(jobData.size(), n / grain / 4), work);
    work(0);
  }
  template <unsigned Words> void beginIteration(const StateTable<Words> &table);
  template <unsigned Words>
  Room expandSegment(Segment &segment, JobData &share, SuccessorJob<Words> &job, StateTable<Words> &table,
                     const Budget &budget) const;

  bool keepsActions;
  std::vector<JobData> jobData;
  std::vector<Segment> segments;
  std::vector<uint32_t> lastSegmentOfSpan; ///< For each span (tuning::StoredRowsSpanStates consecutive state numbers),
                                           ///< 1 + the index of its last segment, or 0.
  std::vector<size_t> iterationStarts{
      0}; ///< For each iteration of extend(), the index in `segments` where it begins, followed by the end of the last.
};

template <unsigned Words> void StoredRows::beginIteration(const StateTable<Words> &table) {
  for (auto [writer, share] : llvm::enumerate(jobData)) {
    for (size_t end = std::min<size_t>(table.size(writer), share.assignedStateCount + StatesPerJobRound);
         share.assignedStateCount < end;) {
      StateId first = table.state(writer, share.assignedStateCount),
              count = std::min<size_t>(end - share.assignedStateCount,
                                       tuning::StoredRowsSpanStates - first % tuning::StoredRowsSpanStates);
      // Shorten the segment until its state numbers are consecutive. With very long vectors, a chunk of the state table
      // holds fewer states than a segment could.
      while (table.state(writer, share.assignedStateCount + count - 1) != first + count - 1)
        --count;
      lastSegmentOfSpan.resize(std::max(lastSegmentOfSpan.size(), first / tuning::StoredRowsSpanStates + 1));
      segments.push_back(
          {first, count, std::exchange(lastSegmentOfSpan[first / tuning::StoredRowsSpanStates], segments.size() + 1)});
      share.assignedStateCount += count;
    }
  }
  iterationStarts.push_back(segments.size());
}

template <unsigned Words>
Room StoredRows::expandSegment(Segment &segment, JobData &share, SuccessorJob<Words> &job, StateTable<Words> &table,
                               const Budget &budget) const {
  uint32_t borders[tuning::StoredRowsSpanStates + 1] = {segment.count + 1};
  job.buffer.clear();
  for (StateId k = 0; k < segment.count; ++k) {
    job.successors(job.expander, table.vector(segment.first + k), job.buffer);
    borders[k + 1] = borders[0] + job.buffer.size();
  }
  if (Room room = job.lookup.run(table, job.writer, budget, job.buffer, share.transitionBuffer); room != Room::Enough)
    return room;
  size_t length = borders[segment.count] + (keepsActions ? share.transitionBuffer.size() : 0);
  if (share.freePageSpace.size() < length) {
    PageBuffer &page = share.pages.emplace_back(std::max(length, tuning::StoredRowsPageWords) * sizeof(uint32_t));
    if (!page)
      return Room::OutOfMemory;
    share.freePageSpace = {page.as<uint32_t>(), page.bytes() / sizeof(uint32_t)};
    share.bytes += page.bytes();
  }
  segment.data = share.freePageSpace.data();
  share.freePageSpace = share.freePageSpace.drop_front(length);
  uint32_t *out = std::copy_n(borders, borders[0], segment.data);
  for (const Transition &t : share.transitionBuffer) {
    *out++ = t.target;
    share.errors += t.target == ErrorState;
  }
  if (keepsActions)
    for (const Transition &t : share.transitionBuffer)
      *out++ = t.action;
  share.transitions += share.transitionBuffer.size();
  return Room::Enough;
}

template <unsigned Words>
Budget::Limit StoredRows::extend(const Product &product, StateTable<Words> &table,
                                 const SuccessorFunction<Words> &successors, const Budget &budget, uint64_t count,
                                 uint64_t maxStates, llvm::function_ref<Budget::Limit(const SearchProgress &)> pay) {
  std::vector<std::optional<SuccessorJob<Words>>> jobs(jobData.size());
  // Stop well before memory is full, because the depth-first search needs most of it.
  while (size() < std::min<uint64_t>(count, table.size()) && table.size() <= maxStates &&
         iterationStarts.size() < 1024 + size() / tuning::StoredRowsSpanStates &&
         budget.allows(2 * (bytes() + table.bytes()) +
                       jobData.size() * 8 * tuning::StoredRowsPageWords * sizeof(uint32_t))) {
    if (Budget::Limit limit = pay({table.size(), transitions(), iterationStarts.size()}); limit != Budget::Limit::None)
      return limit;
    size_t begin = segments.size();
    beginIteration(table);
    for (std::atomic<bool> hasFailed = false;;) {
      parallelFor(segments.size() - begin, 1, [&](unsigned job, size_t i) {
        if (segments[begin + i].data || hasFailed || table.wantsGrowth())
          return;
        // Each thread makes its own copy of the successor function, which avoids false sharing.
        if (!jobs[job])
          jobs[job].emplace(product, job, successors);
        if (((begin + i) % 32 == 0 && budget.exceeded() != Budget::Limit::None) ||
            expandSegment(segments[begin + i], jobData[job], *jobs[job], table, budget) == Room::OutOfMemory)
          hasFailed = true;
      });
      if (!hasFailed && !table.wantsGrowth())
        break;
      if (hasFailed || !growTable(table, jobData.size(), budget))
        return budget.causeOfFailure();
    }
  }
  return Budget::Limit::None;
}

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_STOREDROWS_H
