//===- Explorer.h - Breadth-first exploration of a product ------*- C++ -*-===//
//
// Level by level; all threads work on one level, each on blocks of states that it takes as it
// goes. What a level contains does not depend on the number of threads; how its states are numbered does.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_EXPLORER_H
#define TENON_LIB_CORE_SEARCH_EXPLORER_H

#include "Product.h"
#include "StateStore.h"
#include "WorkGauge.h"

#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Tuning.h"

#include <atomic>
#include <barrier>
#include <deque>

namespace tenon::detail {

/// What a visitor says after it has seen the successors of a state.
enum class Visit {
  Continue,
  Discard, ///< The successors need not be explored.
  Stop,    ///< Nothing more matters.
};

/// Explores the reachable states breadth first and tells a visitor about them:
///
///   Visit expanded(unsigned worker, StateId s, const uint64_t *vector, const SuccessorBuffer &successors, size_t
///   first)
///     after the successors of s were generated (from position `first` on), in action order;
///   void transition(unsigned worker, Action action, StateId target)
///     in order for every successor (ErrorState for ERROR), somewhat later: before the next level begins;
///   bool levelDone()
///     when all states of a level have been expanded; false stops the search. No thread works meanwhile.
///
/// With one job, states are numbered in the order of the search, and expanded in this order. With a CompactStore, s is
/// a key, and only the present level can be read.
template <typename Store> class Explorer {
public:
  static constexpr unsigned Words = Store::VectorWords;

  Explorer(const Product &source, const Budget &limits, unsigned jobCount)
      : product(source), budget(limits), states(makeStore(source, jobCount)) {
    for (unsigned k = 0; k < jobCount; ++k)
      workers.emplace_back(*this, k);
    bounds.assign(jobCount, 0);
  }

  /// If the visitor has ended the search, another call goes on from there.
  template <typename Visitor> Budget::Limit run(Visitor &visitor);

  Store &store() { return states; }
  const Product &theProduct() const { return product; }
  unsigned jobs() const { return workers.size(); }
  /// Number of levels begun, and the states of one.
  size_t levelCount() const { return firstLevel + bounds.size() / jobs() - 1; }
  size_t levelSize(size_t level) const {
    size_t total = 0;
    for (unsigned k = 0; k < jobs(); ++k)
      total += levelEnd(level, k) - levelBegin(level, k);
    return total;
  }
  /// Of the levels that were completed where the visitor ended the search, of all that was done otherwise.
  SearchStatistics statistics() const;
  uint64_t transitionCount() const {
    uint64_t total = 0;
    for (const Worker &w : workers)
      total += w.transitions;
    return total;
  }

  /// If levels are not paid in advance, this pays for what has been done. That depends on the threads, if there are
  /// several.
  void payAfterwards() { pay(states.states().size(), transitionCount(), transitionCount()); }
  bool paysInAdvance = true;

  /// Calls `body(worker, s)` for every state of a level, from several threads if the level is large.
  template <typename Body> void forEachOfLevel(size_t level, Body body);

private:
  static constexpr bool ReleasesKeys = requires { &Store::releaseKeys; };
  static Store makeStore(const Product &source, unsigned jobCount) {
    if constexpr (ReleasesKeys)
      return Store(source, jobCount);
    else
      return Store(source.words(), jobCount);
  }
  /// Successors wait for this many others before they are looked up, so that memory is read ahead.
  size_t batchSize() const {
    if constexpr (ReleasesKeys)
      return states.batchSize();
    return 128;
  }
  Work workAtCheck = 0;

  struct alignas(64) Worker {
    Worker(Explorer &explorer, unsigned ownNumber)
        : number(ownNumber), expander(explorer.product), buffer(explorer.product.words()),
          states(explorer.states, ownNumber) {}

    unsigned number;
    Expander<Words> expander;
    SuccessorBuffer buffer;
    typename Store::Worker states;
    size_t staged = 0; ///< So many successors in the buffer are prepared for insertion.
    bool mustFlush = false;
    unsigned owner = 0; ///< The block being worked on: positions in the arena of `owner`.
    size_t blockBegin = 0, next = 0, blockEnd = 0;
    uint64_t transitions = 0;
    uint64_t expansions = 0;
  };
  enum class Phase { Level, Grow, Done };

  size_t levelBegin(size_t level, unsigned worker) const { return bounds[(level - firstLevel) * jobs() + worker]; }
  size_t levelEnd(size_t level, unsigned worker) const { return levelBegin(level + 1, worker); }
  void beginLevel();
  bool payForLevel();
  Budget::Limit pay(uint64_t stateCount, uint64_t transitions, uint64_t expectedTransitions);
  bool takeBlock(Worker &w);
  void halt(Budget::Limit why) {
    limit = why;
    stopped.store(true, std::memory_order_relaxed);
  }
  bool raise(Room room) {
    if (room == Room::OutOfMemory)
      halt(Budget::Limit::Memory);
    else
      stopped.store(true, std::memory_order_relaxed);
    return false;
  }
  template <typename Visitor> bool settle(Worker &w, Visitor &visitor);
  bool insertInitial();
  template <typename Visitor> void work(Worker &w, Visitor &visitor);
  template <typename Visitor> Phase supervise(Visitor &visitor);
  template <typename Visitor> void runThread(Worker &w, Visitor &visitor, std::barrier<> &barrier);
  void growAlone() {
    for (unsigned k = 0; k < jobs() && limit == Budget::Limit::None; ++k)
      growShare(k);
  }
  void growShare(unsigned worker) {
    if (!states.growShare(worker, budget))
      halt(budget.causeOfFailure());
  }
  void showProgress(uint64_t stateCount, uint64_t transitions) const {
    uint64_t taken = statesBefore - levelTotal + cursor.load(std::memory_order_relaxed);
    budget.progress({stateCount, transitions, levelCount() - 1, 0, {}, stateCount - std::min(stateCount, taken)});
  }

  const Product &product;
  const Budget &budget;
  mutable Store states;
  std::deque<Worker> workers;
  unsigned threadCount = 1; ///< The system may start fewer threads than there are workers.
  /// Positions in the arenas, one for each worker: where each level begins, and where the last one ends.
  std::vector<size_t> bounds;
  size_t firstLevel = 0; ///< The levels before it are forgotten.
  size_t levelTotal = 0, blockSize = 1;
  alignas(64) std::atomic<size_t> cursor{0}; ///< How much of the level has been taken.
  alignas(64) std::atomic<bool> stopped{false};
  std::atomic<Budget::Limit> limit{Budget::Limit::None};
  std::atomic<bool> endedByVisitor{false};
  uint64_t statesBefore = 0, transitionsBefore = 0; ///< When the level began.

  WorkGauge gauge{product.hasGenerators()};
  Work paid = 0;
  Phase phase = Phase::Level;
};

template <typename Store> SearchStatistics Explorer<Store>::statistics() const {
  SearchStatistics result;
  result.states = endedByVisitor ? statesBefore : states.states().size();
  result.transitions = endedByVisitor ? transitionsBefore : transitionCount();
  result.depth = levelCount() == 0 ? 0 : levelCount() - 1;
  result.storageBytes = states.bytes() + bounds.capacity() * sizeof(size_t);
  result.tableLoad = states.states().load();
  return result;
}

template <typename Store> void Explorer<Store>::beginLevel() {
  if constexpr (ReleasesKeys) {
    states.beginLevel();
    firstLevel = levelCount();
    bounds.erase(bounds.begin(), bounds.end() - jobs());
  }
  for (unsigned k = 0; k < jobs(); ++k)
    bounds.push_back(states.states().size(k));
  levelTotal = levelSize(levelCount() - 1);
  transitionsBefore = transitionCount();
  gauge.recordSample(statesBefore, workers.front().buffer.reductionWork,
                     product.workOf(statesBefore, transitionsBefore));
  statesBefore = states.states().size();
  blockSize = std::clamp<size_t>(levelTotal / (jobs() * 8), 64, 4096);
  cursor.store(0, std::memory_order_relaxed);
}

/// The work of a level is paid before it begins, because only between levels is it the same for any number of threads.
/// Its states are taken to have as many transitions as those before.
template <typename Store> bool Explorer<Store>::payForLevel() {
  uint64_t expanded = statesBefore - levelTotal;
  Budget::Limit reached =
      pay(statesBefore, transitionsBefore, transitionsBefore + levelTotal * (transitionsBefore / expanded + 1));
  if (reached != Budget::Limit::None)
    halt(reached);
  return reached == Budget::Limit::None;
}

template <typename Store>
Budget::Limit Explorer<Store>::pay(uint64_t stateCount, uint64_t transitions, uint64_t expectedTransitions) {
  Work due = product.workOf(statesBefore, expectedTransitions) +
             (paysInAdvance ? gauge.workOf(statesBefore) : workers.front().buffer.reductionWork);
  if (due < paid + tuning::SearchWorkBatch)
    return Budget::Limit::None;
  showProgress(stateCount, transitions);
  Work before = std::exchange(paid, due);
  return budget.spend(due - before);
}

/// The next piece of the level that nobody has; a piece lies in one arena.
template <typename Store> bool Explorer<Store>::takeBlock(Worker &w) {
  size_t level = levelCount() - 1;
  for (size_t begin = cursor.load(std::memory_order_relaxed); begin < levelTotal;) {
    size_t passed = 0;
    unsigned owner = 0;
    for (; begin >= passed + levelEnd(level, owner) - levelBegin(level, owner); ++owner)
      passed += levelEnd(level, owner) - levelBegin(level, owner);
    size_t first = levelBegin(level, owner) + begin - passed;
    size_t last = std::min(first + blockSize, levelEnd(level, owner));
    if (!cursor.compare_exchange_weak(begin, begin + last - first, std::memory_order_relaxed))
      continue;
    w.owner = owner;
    w.blockBegin = w.next = first;
    w.blockEnd = last;
    return true;
  }
  return false;
}

/// Inserts what is due; false if that has to wait for growth, or for ever.
template <typename Store> template <typename Visitor> bool Explorer<Store>::settle(Worker &w, Visitor &visitor) {
  if (w.staged != w.buffer.size()) {
    if (Room room = w.states.stage(w.buffer, w.staged, budget); room != Room::Enough)
      return raise(room);
    w.staged = w.buffer.size();
  }
  if (w.buffer.size() < batchSize() && !w.mustFlush)
    return true;
  Room room = w.states.flush(w.buffer, budget,
                             [&](Action action, StateId target) { visitor.transition(w.number, action, target); });
  if (room != Room::Enough)
    return raise(room);
  w.staged = 0;
  w.mustFlush = false;
  return true;
}

/// Works on the level until nothing of it is left or all threads have to stop; can be called again.
template <typename Store> template <typename Visitor> void Explorer<Store>::work(Worker &w, Visitor &visitor) {
  while (settle(w, visitor) && !stopped.load(std::memory_order_relaxed)) {
    if (w.next == w.blockEnd && !takeBlock(w)) {
      w.mustFlush = true;
      settle(w, visitor);
      return;
    }
    if (w.number == 0 && (w.expansions++ % tuning::ExplorerPollInterval == 0 ||
                          w.buffer.reductionWork > workAtCheck + tuning::MaxExplorerWorkBetweenPolls)) {
      workAtCheck = w.buffer.reductionWork;
      showProgress(states.states().size(), w.transitions * jobs());
      if (Budget::Limit reached = budget.exceeded(); reached != Budget::Limit::None)
        return halt(reached);
      if (size_t found = states.states().size();
          found > tuning::MaxStatesForFinishingLevel && !budget.allowsStates(found - found / 8))
        return halt(Budget::Limit::Memory);
    }
    auto s = states.states().state(w.owner, w.next++);
    if constexpr (ReleasesKeys)
      if (w.next == w.blockEnd)
        states.releaseKeys(w.owner, w.blockBegin, w.blockEnd);
    const uint64_t *vector = w.states.load(s);
    size_t first = w.buffer.size();
    w.transitions += w.expander.expand(vector, w.buffer);
    switch (visitor.expanded(w.number, s, vector, w.buffer, first)) {
    case Visit::Continue:
      break;
    case Visit::Discard:
      w.buffer.truncate(first);
      break;
    case Visit::Stop:
      // A limit that another thread has met must stay, because states may have been lost.
      endedByVisitor = true;
      return stopped.store(true, std::memory_order_relaxed);
    }
  }
}

/// What to do next, when all threads wait; small levels are done here.
template <typename Store>
template <typename Visitor>
typename Explorer<Store>::Phase Explorer<Store>::supervise(Visitor &visitor) {
  for (;;) {
    if (limit != Budget::Limit::None || endedByVisitor)
      return Phase::Done;
    if (stopped.load(std::memory_order_relaxed)) {
      stopped.store(false, std::memory_order_relaxed);
      if (!states.beginGrowth(budget)) {
        halt(Budget::Limit::Memory);
        return Phase::Done;
      }
      return Phase::Grow;
    }
    bool isDone = cursor.load(std::memory_order_relaxed) >= levelTotal;
    for (const Worker &w : workers)
      isDone &= w.buffer.size() == 0 && w.next == w.blockEnd;
    if (!isDone)
      return Phase::Level; // Growth has interrupted it.
    if (!visitor.levelDone()) {
      endedByVisitor = true;
      return Phase::Done;
    }
    if (states.states().size() == statesBefore)
      return Phase::Done;
    // Only between levels is the count the same for any number of threads.
    if (!budget.allowsStates(states.states().size())) {
      halt(Budget::Limit::Memory);
      return Phase::Done;
    }
    beginLevel();
    if (paysInAdvance && !payForLevel())
      return Phase::Done;
    if (jobs() == 1 || levelTotal >= tuning::MinStatesForParallelLevel)
      return Phase::Level;
    work(workers.front(), visitor);
    while (stopped.load(std::memory_order_relaxed) && limit == Budget::Limit::None && !endedByVisitor) {
      stopped.store(false, std::memory_order_relaxed);
      if (!states.beginGrowth(budget))
        halt(Budget::Limit::Memory);
      else
        growAlone();
      if (limit == Budget::Limit::None)
        work(workers.front(), visitor);
    }
  }
}

template <typename Store>
template <typename Visitor>
void Explorer<Store>::runThread(Worker &w, Visitor &visitor, std::barrier<> &barrier) {
  for (;;) {
    if (w.number == 0)
      phase = supervise(visitor);
    barrier.arrive_and_wait();
    switch (phase) {
    case Phase::Level:
      work(w, visitor);
      break;
    case Phase::Grow:
      for (unsigned k = w.number; k < jobs(); k += threadCount)
        growShare(k);
      break;
    case Phase::Done:
      return;
    }
    barrier.arrive_and_wait();
  }
}

template <typename Store> bool Explorer<Store>::insertInitial() {
  struct Ignore {
    void transition(unsigned, Action, StateId) {}
  } ignore;
  Worker &w = workers.front();
  w.buffer.reserve(1);
  std::vector<uint64_t> initial = product.initial();
  std::copy(initial.begin(), initial.end(), w.buffer.append(TauAction));
  w.mustFlush = true;
  return settle(w, ignore);
}

template <typename Store> template <typename Visitor> Budget::Limit Explorer<Store>::run(Visitor &visitor) {
  bool isResumed = endedByVisitor.exchange(false);
  stopped = false;
  if (!isResumed) {
    if (!insertInitial())
      return Budget::Limit::Memory;
    beginLevel();
  }
  phase = Phase::Level;
  while (phase != Phase::Done && (states.states().size() < tuning::MinStatesForSearchThreads || gauge.isMeasuring())) {
    phase = supervise(visitor);
    if (phase == Phase::Level)
      work(workers.front(), visitor);
    else if (phase == Phase::Grow)
      growAlone();
  }
  if (phase != Phase::Done) {
    std::barrier<> barrier(jobs());
    std::vector<Thread> threads = startThreads(jobs(), [&](unsigned k) { runThread(workers[k], visitor, barrier); });
    threadCount = threads.size() + 1;
    for (unsigned k = threadCount; k < jobs(); ++k)
      barrier.arrive_and_drop();
    runThread(workers.front(), visitor, barrier);
  }
  // A search too small for a batch still counts, because a rule makes thousands of them.
  if (paid == 0 && !isResumed)
    budget.spend(product.setUpWork() + product.workOf(statesBefore, transitionsBefore) + gauge.workOf(statesBefore));
  return limit;
}

template <typename Store> template <typename Body> void Explorer<Store>::forEachOfLevel(size_t level, Body body) {
  std::atomic<size_t> taken{0};
  size_t total = levelSize(level);
  auto run = [&](unsigned worker) {
    for (size_t begin; (begin = taken.fetch_add(tuning::LevelScanBlockStates, std::memory_order_relaxed)) < total;) {
      size_t passed = 0;
      for (unsigned owner = 0; owner < jobs(); ++owner) {
        size_t size = levelEnd(level, owner) - levelBegin(level, owner);
        size_t from = std::max(begin, passed),
               to = std::min({begin + tuning::LevelScanBlockStates, total, passed + size});
        for (size_t i = from; i < to; ++i)
          body(worker, states.states().state(owner, levelBegin(level, owner) + i - passed));
        passed += size;
      }
    }
  };
  if (total < tuning::MinStatesForParallelLevel || jobs() == 1)
    return run(0);
  std::vector<Thread> threads = startThreads(jobs(), run);
  run(0);
}

/// How an exploration is carried out; what it finds does not depend on it.
struct ExplorerOptions {
  unsigned jobs = 1;
  bool compress = true;
};

/// Calls `body` with an explorer of the product: its kind of store depends on the length of the vectors.
template <typename Body>
auto withExplorer(const Product &product, const Budget &budget, const ExplorerOptions &options, Body body) {
  if (product.words() == 1) {
    Explorer<PlainStore<1>> explorer(product, budget, options.jobs);
    return body(explorer);
  }
  if (options.compress && product.words() >= tuning::MinWordsForTreeCompression) {
    Explorer<TreeStore> explorer(product, budget, options.jobs);
    return body(explorer);
  }
  Explorer<PlainStore<0>> explorer(product, budget, options.jobs);
  return body(explorer);
}

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_EXPLORER_H
