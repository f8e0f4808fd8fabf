//===- Cluster.cpp - Distributed explicit search --------------------------===//
//
// A level is processed in iterations. In each, every rank sends every rank one batch of successors, which bounds the
// memory for messages. It also sends its status, from which all ranks see when the level or the search is over.
//
//===----------------------------------------------------------------------===//

#include "tenon/Engines/Cluster/Cluster.h"

#include "../../Core/Search/Product.h"
#include "../../Core/Search/StateTable.h"
#include "SearchRequest.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include <array>

namespace tenon {

using namespace detail;

namespace {

/// One message buffer per rank, for sending or for receiving. The first word of each buffer holds the length of its
/// batch.
class RankBatches {
public:
  RankBatches(unsigned ranks, size_t recordWords)
      : stride(1 + std::max({tuning::ClusterWordsPerIteration / ranks, tuning::MinClusterBatchWords, recordWords})),
        words(new uint64_t[ranks * stride]) {
    for (unsigned rank = 0; rank < ranks; ++rank)
      clear(rank);
  }

  void clear(unsigned rank) { words[rank * stride] = 0; }
  llvm::ArrayRef<uint64_t> payload(unsigned rank) const { return message(rank).drop_front(); }
  llvm::ArrayRef<uint64_t> message(unsigned rank) const { return {&words[rank * stride], words[rank * stride] + 1}; }
  llvm::MutableArrayRef<uint64_t> receiveBuffer(unsigned rank) { return {&words[rank * stride], stride}; }
  bool hasRoom(unsigned rank, size_t n) const { return words[rank * stride] + n < stride; }
  /// Extends the batch for `rank` by `n` words, and returns a pointer to them.
  uint64_t *append(unsigned rank, size_t n) {
    uint64_t *batch = &words[rank * stride];
    return batch + 1 + std::exchange(*batch, *batch + n);
  }

private:
  size_t stride;
  std::unique_ptr<uint64_t[]> words;
};

constexpr size_t NoLevel = SIZE_MAX;

/// The status that each rank broadcasts in every iteration. The ranks base all decisions only on the broadcast
/// statuses, so that they all decide alike.
struct RankStatus : RankStatistics {
  size_t errorLevel = NoLevel,
         deadlockLevel = NoLevel; ///< The search depths of the first ERROR and deadlock, if the options ask for them.
  bool hasSeenError = false, hasSeenDeadlock = false, isIncomplete = false;
  size_t largestBatchWords = 0;     ///< The size of the largest batch sent, in words.
  bool hasUnsentSuccessors = false; ///< True if the current level has more successors to send.
};

/// The result of a search, which is the same on all ranks.
struct GlobalSearchResult {
  SearchStatistics statistics;
  Budget::Limit limit = Budget::Limit::None;
  std::optional<StatePath> error, deadlock;
  RankStatus combinedStatus;
  std::vector<RankStatistics> rankStatistics;
};

/// The part of a search that runs on one rank. `Words` is the length of a state vector, or 0 if it is only known at run
/// time.
template <unsigned Words> class RankSearch {
public:
  RankSearch(Ranks &job, const Product &source, const SafetyOptions &wanted, const Budget &limits)
      : table(source.words()), ranks(job), product(source), options(wanted), budget(limits), expander(source),
        successors(source.words()), batchesBeingFilled(job.count(), wordsPerState() + 1),
        batchesBeingSent(job.count(), wordsPerState() + 1), receivedBatches(job.count(), wordsPerState() + 1) {}

  /// Runs the search. `steps` are the compiled steps that the product was built from, or null for a network.
  GlobalSearchResult run(const CompiledSteps *steps);

private:
  /// A state that may lie on the lexicographically least shortest trace, with its predecessor in the previous level and
  /// the action that leads from the predecessor to it.
  struct TraceNode {
    std::vector<uint64_t> stateVector;
    size_t parent = 0;
    Action action = TauAction;
  };
  using TraceFrontier = std::vector<TraceNode>;
  enum class Pass { Explore, Trace };
  static constexpr size_t StatesPerMpiPoll = 1024, StatesPerBudgetCheck = 4096;

  unsigned wordsPerState() const { return Words ? Words : product.words(); }
  /// Returns the rank that owns a state. The hash is remixed because the table uses both its high and low bits, so a
  /// rank's states would otherwise cluster in some of the slots.
  unsigned ownerOf(const uint64_t *vector) const {
    uint64_t hash = table.hash(vector);
    return (Wide((hash ^ hash >> 32) * 0x9e3779b97f4a7c15U) * ranks.count()) >> 64;
  }
  void expand(const uint64_t *vector) {
    successors.clear();
    expander.expand(vector, successors);
  }
  /// isDeadlock() and errorAction() refer to the state that was expanded last.
  bool isDeadlock(const uint64_t *vector) const { return successors.size() == 0 && !product.mayRest(vector); }
  std::optional<Action> errorAction() const {
    for (size_t i = 0; i < successors.size(); ++i)
      if (successors.isError(i))
        return successors.action(i);
    return std::nullopt;
  }
  bool seeksError() const { return options.wantError && product.hasError(); }
  bool isStopped() const { return combinedStatus.limit != Budget::Limit::None || combinedStatus.isIncomplete; }
  bool hasFoundRequestedFaults() const;

  void startBatchExchange();
  void startStatusExchange();
  void awaitStatusExchange();
  void checkBudget(Pass pass);
  template <Pass Purpose> bool fillBatches(size_t level);
  template <Pass Purpose> void processLevel(size_t level);

  void recordExpandedState(const uint64_t *vector, size_t level);
  bool reserveTableSlots(size_t more);
  void insertStates(llvm::ArrayRef<uint64_t> vectors);
  void insertReceived();
  GlobalSearchResult explore();

  bool isOnPathToFault(const uint64_t *vector, size_t level) const;
  void markPredecessorsOnPath(size_t level);
  TraceFrontier nextTraceFrontier(const TraceFrontier &front, size_t level);
  std::optional<StatePath> buildTrace(size_t lastLevel, bool isError);

  StateTable<Words> table;
  Ranks &ranks;
  const Product &product;
  const CompiledSteps *compiledSteps = nullptr;
  const SafetyOptions &options;
  const Budget &budget;
  Expander<Words> expander;
  SuccessorBuffer successors;
  RankBatches batchesBeingFilled, batchesBeingSent, receivedBatches;
  std::vector<size_t> levelStart{0};
  size_t nextState = 0, nextSuccessor = 0, statesSinceBudgetCheck = 0;
  RankStatus localStatus, sentStatus, combinedStatus;
  std::vector<RankStatus> statuses;
  std::vector<bool> liesOnPathToFault; ///< For each state, true if it is on a shortest path to the fault being traced.
};

//===----------------------------------------------------------------------===//
// Exchanging batches
//===----------------------------------------------------------------------===//

template <unsigned Words> void RankSearch<Words>::startBatchExchange() {
  localStatus.largestBatchWords = 0;
  for (unsigned k = 0; k < ranks.count(); ++k) {
    // Stagger the order, so that the ranks do not all send to one rank first.
    unsigned rank = (ranks.currentRank() + k) % ranks.count();
    ranks.startExchange(rank, batchesBeingSent.message(rank), receivedBatches.receiveBuffer(rank));
    localStatus.largestBatchWords = std::max(localStatus.largestBatchWords, batchesBeingSent.payload(rank).size());
    localStatus.sentBytes += k == 0 ? 0 : batchesBeingSent.message(rank).size() * sizeof(uint64_t);
  }
}

template <unsigned Words> void RankSearch<Words>::startStatusExchange() {
  localStatus.states = table.size();
  localStatus.isIncomplete = compiledSteps && compiledSteps->isIncomplete();
  localStatus.sentBytes += (ranks.count() - 1) * sizeof(RankStatus);
  sentStatus = localStatus;
  ranks.startGathering(sentStatus, statuses);
}

template <unsigned Words> void RankSearch<Words>::awaitStatusExchange() {
  ranks.wait();
  combinedStatus = {};
  for (const RankStatus &status : statuses) {
    combinedStatus.states += status.states;
    combinedStatus.transitions += status.transitions;
    combinedStatus.largestBatchWords += status.largestBatchWords;
    combinedStatus.hasUnsentSuccessors |= status.hasUnsentSuccessors;
    combinedStatus.hasSeenError |= status.hasSeenError;
    combinedStatus.hasSeenDeadlock |= status.hasSeenDeadlock;
    combinedStatus.isIncomplete |= status.isIncomplete;
    combinedStatus.errorLevel = std::min(combinedStatus.errorLevel, status.errorLevel);
    combinedStatus.deadlockLevel = std::min(combinedStatus.deadlockLevel, status.deadlockLevel);
    combinedStatus.limit = std::max(combinedStatus.limit, status.limit);
  }
  budget.progress({combinedStatus.states, combinedStatus.transitions, levelStart.size() - 2});
}

/// Records any exceeded limit in this rank's status. Building a trace needs little memory, so that pass ignores the
/// memory limit.
template <unsigned Words> void RankSearch<Words>::checkBudget(Pass pass) {
  statesSinceBudgetCheck = 0;
  if (Budget::Limit limit = budget.exceeded(); pass == Pass::Explore || limit != Budget::Limit::Memory)
    localStatus.limit = std::max(localStatus.limit, limit);
}

/// Expands states of the level until a batch is full. Returns false at the end of the level. In the trace pass, each
/// successor is followed by the number of its source state.
template <unsigned Words>
template <typename RankSearch<Words>::Pass Purpose>
bool RankSearch<Words>::fillBatches(size_t level) {
  for (unsigned rank = 0; rank < ranks.count(); ++rank)
    batchesBeingFilled.clear(rank);
  size_t recordWords = wordsPerState() + (Purpose == Pass::Trace);
  bool wantsSuccessors = Purpose == Pass::Trace || !hasFoundRequestedFaults();
  for (;;) {
    for (size_t i = nextSuccessor; wantsSuccessors && i < successors.size(); ++i) {
      if (successors.isError(i))
        continue;
      unsigned owner = ownerOf(successors.vector(i));
      if (!batchesBeingFilled.hasRoom(owner, recordWords)) {
        nextSuccessor = i;
        return true;
      }
      uint64_t *end = std::copy_n(successors.vector(i), wordsPerState(), batchesBeingFilled.append(owner, recordWords));
      if (Purpose == Pass::Trace)
        *end = nextState - 1;
    }
    if (nextState == levelStart[level + 1])
      return false;
    if (++statesSinceBudgetCheck % StatesPerMpiPoll == 0)
      ranks.poll();
    const uint64_t *vector = table.vector(nextState++);
    expand(vector);
    nextSuccessor = 0;
    if (Purpose == Pass::Explore)
      recordExpandedState(vector, level);
  }
}

/// Sends all successors of a level to their owners. The batches of one iteration are in transit while those of the next
/// are filled.
template <unsigned Words>
template <typename RankSearch<Words>::Pass Purpose>
void RankSearch<Words>::processLevel(size_t level) {
  nextState = levelStart[level];
  successors.clear();
  localStatus.hasUnsentSuccessors = fillBatches<Purpose>(level);
  do {
    if (++statesSinceBudgetCheck >= StatesPerBudgetCheck)
      checkBudget(Purpose);
    std::swap(batchesBeingFilled, batchesBeingSent);
    startBatchExchange();
    startStatusExchange();
    if (!localStatus.hasUnsentSuccessors)
      successors.clear();
    localStatus.hasUnsentSuccessors = fillBatches<Purpose>(level);
    awaitStatusExchange();
    if (isStopped())
      return;
    if (Purpose == Pass::Trace)
      markPredecessorsOnPath(level);
    else if (!hasFoundRequestedFaults())
      insertReceived();
  } while (combinedStatus.hasUnsentSuccessors);
}

//===----------------------------------------------------------------------===//
// Exploration
//===----------------------------------------------------------------------===//

/// Returns true if the requested faults have been found, so that no deeper level matters.
template <unsigned Words> bool RankSearch<Words>::hasFoundRequestedFaults() const {
  bool hasError = combinedStatus.errorLevel != NoLevel, hasDeadlock = combinedStatus.deadlockLevel != NoLevel;
  return (hasError || hasDeadlock) &&
         (options.stopAtFirst || (hasError == seeksError() && hasDeadlock == options.wantDeadlock));
}

template <unsigned Words> void RankSearch<Words>::recordExpandedState(const uint64_t *vector, size_t level) {
  localStatus.transitions += successors.size();
  if (!localStatus.hasSeenDeadlock && (options.wantDeadlock || compiledSteps) && isDeadlock(vector)) {
    localStatus.hasSeenDeadlock = true;
    localStatus.deadlockLevel = options.wantDeadlock ? level : NoLevel;
  }
  if (!localStatus.hasSeenError && (seeksError() || compiledSteps) && errorAction()) {
    localStatus.hasSeenError = true;
    localStatus.errorLevel = seeksError() ? level : NoLevel;
  }
}

template <unsigned Words> bool RankSearch<Words>::reserveTableSlots(size_t more) {
  Room room = table.reserve(0, more, budget);
  for (; room == Room::Grow && table.beginGrowth(budget); room = table.reserve(0, more, budget))
    table.growShare(0, Budget()); // Grow without a budget: a half-grown table is unusable for a trace.
  if (room != Room::Enough)
    localStatus.limit = Budget::Limit::Memory;
  return room == Room::Enough;
}

/// Inserts state vectors into the table, in groups so that their slots can be prefetched.
template <unsigned Words> void RankSearch<Words>::insertStates(llvm::ArrayRef<uint64_t> vectors) {
  std::array<uint64_t, tuning::ClusterPrefetchGroupStates> hashes;
  std::array<uint32_t, tuning::ClusterPrefetchGroupStates> slots;
  while (!vectors.empty()) {
    size_t n = std::min(tuning::ClusterPrefetchGroupStates, vectors.size() / wordsPerState());
    for (size_t i = 0; i < n; ++i) {
      hashes[i] = table.hash(&vectors[i * wordsPerState()]);
      slots[i] = table.home(hashes[i]);
      table.prefetchSlot(slots[i]);
    }
    for (size_t i = 0; i < n; ++i)
      slots[i] = table.probe(slots[i], hashes[i]);
    for (size_t i = 0; i < n; ++i)
      table.insertFrom(slots[i], hashes[i], &vectors[i * wordsPerState()]);
    vectors = vectors.drop_front(n * wordsPerState());
  }
}

/// Inserts the received states. All ranks reserve space for the same number of states, so that their tables grow in the
/// same iteration. Otherwise each growth would stall all other ranks.
template <unsigned Words> void RankSearch<Words>::insertReceived() {
  uint64_t most =
      std::ranges::max(statuses, {}, &RankStatus::states).states + combinedStatus.largestBatchWords / wordsPerState();
  if (reserveTableSlots(most - table.size()))
    for (unsigned rank = 0; rank < ranks.count(); ++rank)
      insertStates(receivedBatches.payload(rank));
}

template <unsigned Words> GlobalSearchResult RankSearch<Words>::explore() {
  if (std::vector<uint64_t> initial = product.initial();
      ownerOf(initial.data()) == ranks.currentRank() && reserveTableSlots(1))
    insertStates(initial);
  checkBudget(Pass::Explore);
  GlobalSearchResult search;
  SearchStatistics &counts = search.statistics;
  for (counts.states = 1;; ++counts.depth) {
    levelStart.push_back(table.size());
    processLevel<Pass::Explore>(counts.depth);
    startStatusExchange();
    awaitStatusExchange();
    search.limit = combinedStatus.limit;
    if (!isStopped() && hasFoundRequestedFaults())
      return search;
    if (!isStopped() && options.maxStates != 0 && combinedStatus.states > options.maxStates) {
      search.limit = Budget::Limit::States;
      return search;
    }
    counts.transitions = combinedStatus.transitions;
    if (std::exchange(counts.states, combinedStatus.states) == combinedStatus.states || isStopped())
      return search;
  }
}

//===----------------------------------------------------------------------===//
// Traces
//===----------------------------------------------------------------------===//

/// Returns true if this rank owns the state, and the state is in `level` and on a shortest path to the fault.
template <unsigned Words> bool RankSearch<Words>::isOnPathToFault(const uint64_t *vector, size_t level) const {
  StateId s = table.find(vector);
  return s >= levelStart[level] && s < levelStart[level + 1] && liesOnPathToFault[s];
}

/// Tells each rank which of its states in `level` have a successor on this rank that is on a shortest path to the
/// fault.
template <unsigned Words> void RankSearch<Words>::markPredecessorsOnPath(size_t level) {
  for (unsigned rank = 0; rank < ranks.count(); ++rank) {
    batchesBeingSent.clear(rank);
    for (llvm::ArrayRef<uint64_t> rest = receivedBatches.payload(rank); !rest.empty();
         rest = rest.drop_front(wordsPerState() + 1))
      if (isOnPathToFault(rest.data(), level + 1))
        *batchesBeingSent.append(rank, 1) = rest[wordsPerState()];
  }
  startBatchExchange();
  ranks.wait();
  for (unsigned rank = 0; rank < ranks.count(); ++rank)
    for (uint64_t source : receivedBatches.payload(rank))
      liesOnPathToFault[source] = true;
}

/// Extends the trace by one step. Among the successors of `front` that lie on a shortest path to the fault, returns
/// those that are reached by the least action. Their order is that of searchSafety(), because it breaks ties between
/// runs with equal labels.
template <unsigned Words>
auto RankSearch<Words>::nextTraceFrontier(const TraceFrontier &front, size_t level) -> TraceFrontier {
  successors.clear();
  std::vector<size_t> parents;
  for (size_t k = 0; k < front.size(); ++k)
    parents.insert(parents.end(), expander.expand(front[k].stateVector.data(), successors), k);
  std::vector<uint64_t> bits(successors.size() / 64 + 1);
  for (size_t i = 0; i < successors.size(); ++i)
    bits[i / 64] |= uint64_t(!successors.isError(i) && isOnPathToFault(successors.vector(i), level)) << i % 64;
  ranks.reduceBitwiseOr(bits);
  auto leadsOn = [&](size_t i) { return bits[i / 64] >> i % 64 & 1; };
  Action least = ~Action(0);
  for (size_t i = 0; i < successors.size(); ++i)
    if (leadsOn(i))
      least = std::min(least, successors.action(i));
  TraceFrontier next;
  llvm::DenseSet<llvm::ArrayRef<uint64_t>> seen;
  for (size_t i = 0; i < successors.size(); ++i) {
    llvm::ArrayRef<uint64_t> vector(successors.vector(i), wordsPerState());
    if (leadsOn(i) && successors.action(i) == least && seen.insert(vector).second)
      next.push_back({vector.vec(), parents[i], least});
  }
  return next;
}

/// Builds the trace to a fault in `lastLevel`. Marks the states on shortest paths to the fault backward, level by
/// level. Then walks forward through the marked states, always taking the least action.
template <unsigned Words> std::optional<StatePath> RankSearch<Words>::buildTrace(size_t lastLevel, bool isError) {
  liesOnPathToFault.assign(levelStart[lastLevel + 1], false);
  for (size_t s = levelStart[lastLevel]; s < liesOnPathToFault.size(); ++s) {
    expand(table.vector(s));
    liesOnPathToFault[s] = isError ? errorAction().has_value() : isDeadlock(table.vector(s));
  }
  for (size_t level = lastLevel; level-- > 1;) {
    processLevel<Pass::Trace>(level);
    if (isStopped())
      return std::nullopt;
  }
  std::vector<TraceFrontier> fronts{TraceFrontier{TraceNode{product.initial()}}};
  while (fronts.size() <= lastLevel)
    fronts.push_back(nextTraceFrontier(fronts.back(), fronts.size()));

  StatePath path;
  auto lastAction = [&](const TraceNode &last) {
    expand(last.stateVector.data());
    return errorAction();
  };
  const TraceNode *node = &*std::ranges::min_element(fronts.back(), {}, lastAction);
  if (std::optional<Action> action = lastAction(*node))
    path.actions.push_back(*action);
  for (size_t level = lastLevel; level-- > 0; node = &fronts[level][node->parent]) {
    path.states.append(node->stateVector);
    path.actions.push_back(node->action);
  }
  path.states.append(node->stateVector);
  path.states.reverse();
  std::ranges::reverse(path.actions);
  return path;
}

template <unsigned Words> GlobalSearchResult RankSearch<Words>::run(const CompiledSteps *steps) {
  compiledSteps = steps;
  GlobalSearchResult search = explore();
  size_t errorLevel = combinedStatus.errorLevel, deadlockLevel = combinedStatus.deadlockLevel;
  if (options.stopAtFirst && deadlockLevel != NoLevel) // Prefer the deadlock, whose trace is one step shorter.
    errorLevel = NoLevel;
  Budget::Limit reached = std::exchange(localStatus.limit, Budget::Limit::None);
  statesSinceBudgetCheck = 0;
  if (errorLevel != NoLevel)
    search.error = buildTrace(errorLevel, /*isError=*/true);
  if (deadlockLevel != NoLevel)
    search.deadlock = buildTrace(deadlockLevel, /*isError=*/false);

  localStatus.limit = std::max(localStatus.limit, reached);
  localStatus.storageBytes = table.bytes();
  localStatus.tableLoad = table.load();
  localStatus.peakBytes = Budget::peakResidentBytes();
  startStatusExchange();
  awaitStatusExchange();
  if (isStopped())
    search.limit = combinedStatus.limit;
  for (const RankStatus &status : statuses) {
    search.statistics.storageBytes += status.storageBytes;
    search.statistics.tableLoad += status.tableLoad / ranks.count();
  }
  search.combinedStatus = combinedStatus;
  search.rankStatistics.assign(statuses.begin(), statuses.end());
  return search;
}

GlobalSearchResult runOnThisRank(Ranks &ranks, const Product &product, const CompiledSteps *steps,
                                 const SafetyOptions &options, const Budget &budget) {
  return withWords(product, [&](auto words) {
    return RankSearch<decltype(words)::value>(ranks, product, options, budget).run(steps);
  });
}

GlobalSearchResult runOnThisRank(Ranks &ranks, const ProgramSystem &system, const StepPasses &passes,
                                 const SafetyOptions &options, const Budget &budget) {
  CompiledSteps steps(system, planWithExpansion(system, passes, Budget()), options.wantError);
  return runOnThisRank(ranks, Product(steps), &steps, options, budget);
}

std::optional<SearchRequest> awaitRequest(Ranks &ranks) {
  std::vector<uint64_t> words;
  ranks.broadcast(words);
  return words.empty() ? std::nullopt : std::optional(decodeRequest(words));
}

void broadcastRequest(Ranks &ranks, std::vector<uint64_t> words) {
  ranks.broadcast(words);
}

} // namespace

ClusterSearchResult<SafetySearch> searchOnCluster(Ranks &ranks, const Network &network, const SafetyOptions &options,
                                                  const Budget &budget) {
  broadcastRequest(ranks, encodeRequest(network, options));
  Product product(network);
  GlobalSearchResult found = runOnThisRank(ranks, product, nullptr, options, budget);
  return {{product.findingOf(found.error), product.findingOf(found.deadlock), found.limit, found.statistics},
          std::move(found.rankStatistics)};
}

ClusterSearchResult<StepSearchResult> searchOnCluster(Ranks &ranks, const ProgramSystem &system,
                                                      const StepPasses &passes, const SafetyOptions &options,
                                                      const Budget &budget) {
  using Status = StateSearch::Status;
  std::vector<uint64_t> words = encodeRequest(system, passes, options);
  broadcastRequest(ranks, words);
  // Rank 0 decodes its own request too, so that all ranks start from identical terms and pack their states alike.
  GlobalSearchResult found = runOnThisRank(ranks, *decodeRequest(words).programs, passes, options, budget);
  std::optional<StatePath> &path = found.error ? found.error : found.deadlock;
  Status status = path ? Status::Found : found.limit == Budget::Limit::None ? Status::Exhausted : Status::OutOfBudget;
  return {{status, found.statistics, found.combinedStatus.hasSeenError, found.combinedStatus.hasSeenDeadlock,
           found.combinedStatus.isIncomplete, std::move(path)},
          std::move(found.rankStatistics)};
}

bool runNextSearchAsWorker(Ranks &ranks, const Budget &budget) {
  std::optional<SearchRequest> order = awaitRequest(ranks);
  if (order && order->programs)
    runOnThisRank(ranks, *order->programs, order->passes, order->options, budget);
  else if (order)
    runOnThisRank(ranks, Product(order->network), nullptr, order->options, budget);
  return order.has_value();
}

void stopWorkerRanks(Ranks &ranks) {
  broadcastRequest(ranks, {});
}

} // namespace tenon
