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
      : stride(1 + std::max({IterationWords / ranks, LeastWords, recordWords})), words(new uint64_t[ranks * stride]) {
    for (unsigned rank = 0; rank < ranks; ++rank)
      clear(rank);
  }

  void clear(unsigned rank) { words[rank * stride] = 0; }
  llvm::ArrayRef<uint64_t> content(unsigned rank) const { return message(rank).drop_front(); }
  llvm::ArrayRef<uint64_t> message(unsigned rank) const { return {&words[rank * stride], words[rank * stride] + 1}; }
  llvm::MutableArrayRef<uint64_t> room(unsigned rank) { return {&words[rank * stride], stride}; }
  bool hasRoom(unsigned rank, size_t n) const { return words[rank * stride] + n < stride; }
  /// Extends the batch for `rank` by `n` words, and returns a pointer to them.
  uint64_t *append(unsigned rank, size_t n) {
    uint64_t *batch = &words[rank * stride];
    return batch + 1 + std::exchange(*batch, *batch + n);
  }

private:
  static constexpr size_t IterationWords = size_t(1) << 19, LeastWords = size_t(1) << 11;
  size_t stride;
  std::unique_ptr<uint64_t[]> words;
};

constexpr size_t NoLevel = SIZE_MAX;

/// The status that each rank broadcasts in every iteration. The ranks base all decisions only on the broadcast statuses,
/// so that they all decide alike.
struct RankStatus : RankStatistics {
  size_t errorLevel = NoLevel, deadlockLevel = NoLevel; ///< The search depths of the first ERROR and deadlock, if the options ask for them.
  bool hasSeenError = false, hasSeenDeadlock = false, isIncomplete = false;
  size_t largestBatch = 0; ///< The size of the largest batch sent, in words.
  bool hasMore = false;    ///< True if the current level has more successors to send.
};

/// The result of a search, which is the same on all ranks.
struct JointResult {
  SearchStatistics statistics;
  Budget::Limit limit = Budget::Limit::None;
  std::optional<StatePath> error, deadlock;
  RankStatus total;
  std::vector<RankStatistics> rankStatistics;
};

/// The part of a search that runs on one rank. `Words` is the length of a state vector, or 0 if it is only known at run
/// time.
template <unsigned Words> class RankSearch {
public:
  RankSearch(Ranks &job, const Product &source, const SafetyOptions &wanted, const Budget &limits)
      : table(source.words()), ranks(job), product(source), options(wanted), budget(limits), expander(source),
        successors(source.words()), filling(job.count(), words() + 1), sending(job.count(), words() + 1),
        received(job.count(), words() + 1) {}

  /// Runs the search. `steps` are the compiled steps that the product was built from, or null for a network.
  JointResult run(const CompiledSteps *steps);

private:
  /// A state that may lie on the lexicographically least shortest trace, with its predecessor in the previous level and the
  /// action that leads from the predecessor to it.
  struct Node {
    std::vector<uint64_t> vector;
    size_t parent = 0;
    Action action = TauAction;
  };
  using Front = std::vector<Node>;
  enum class Pass { Explore, Trace };
  static constexpr size_t PollInterval = 1024, CheckInterval = 4096;

  unsigned words() const { return Words ? Words : product.words(); }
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
  bool isStopped() const { return total.limit != Budget::Limit::None || total.isIncomplete; }
  bool isSettled() const;

  void startSending();
  void startStatus();
  void awaitStatus();
  void checkBudget(Pass pass);
  template <Pass Purpose> bool fillBatches(size_t level);
  template <Pass Purpose> void sweep(size_t level);

  void inspect(const uint64_t *vector, size_t level);
  bool makeRoom(size_t more);
  void insert(llvm::ArrayRef<uint64_t> vectors);
  void insertReceived();
  JointResult explore();

  bool isUseful(const uint64_t *vector, size_t level) const;
  void answerReceived(size_t level);
  Front advance(const Front &front, size_t level);
  std::optional<StatePath> trace(size_t lastLevel, bool isError);

  StateTable<Words> table;
  Ranks &ranks;
  const Product &product;
  const CompiledSteps *compiled = nullptr;
  const SafetyOptions &options;
  const Budget &budget;
  Expander<Words> expander;
  SuccessorBuffer successors;
  RankBatches filling, sending, received;
  std::vector<size_t> levelStart{0};
  size_t nextState = 0, nextSuccessor = 0, uncheckedStates = 0;
  RankStatus own, sentStatus, total;
  std::vector<RankStatus> statuses;
  std::vector<bool> useful; ///< For each state, true if it is on a shortest path to the fault being traced.
};

//===----------------------------------------------------------------------===//
// Exchanging batches
//===----------------------------------------------------------------------===//

template <unsigned Words> void RankSearch<Words>::startSending() {
  own.largestBatch = 0;
  for (unsigned k = 0; k < ranks.count(); ++k) {
    // Stagger the order, so that the ranks do not all send to one rank first.
    unsigned rank = (ranks.own() + k) % ranks.count();
    ranks.startExchange(rank, sending.message(rank), received.room(rank));
    own.largestBatch = std::max(own.largestBatch, sending.content(rank).size());
    own.sentBytes += k == 0 ? 0 : sending.message(rank).size() * sizeof(uint64_t);
  }
}

template <unsigned Words> void RankSearch<Words>::startStatus() {
  own.states = table.size();
  own.isIncomplete = compiled && compiled->isIncomplete();
  own.sentBytes += (ranks.count() - 1) * sizeof(RankStatus);
  sentStatus = own;
  ranks.startGathering(sentStatus, statuses);
}

template <unsigned Words> void RankSearch<Words>::awaitStatus() {
  ranks.wait();
  total = {};
  for (const RankStatus &status : statuses) {
    total.states += status.states;
    total.transitions += status.transitions;
    total.largestBatch += status.largestBatch;
    total.hasMore |= status.hasMore;
    total.hasSeenError |= status.hasSeenError;
    total.hasSeenDeadlock |= status.hasSeenDeadlock;
    total.isIncomplete |= status.isIncomplete;
    total.errorLevel = std::min(total.errorLevel, status.errorLevel);
    total.deadlockLevel = std::min(total.deadlockLevel, status.deadlockLevel);
    total.limit = std::max(total.limit, status.limit);
  }
  budget.progress({total.states, total.transitions, levelStart.size() - 2});
}

/// Records any exceeded limit in this rank's status. Building a trace needs little memory, so that pass ignores the
/// memory limit.
template <unsigned Words> void RankSearch<Words>::checkBudget(Pass pass) {
  uncheckedStates = 0;
  if (Budget::Limit limit = budget.exceeded(); pass == Pass::Explore || limit != Budget::Limit::Memory)
    own.limit = std::max(own.limit, limit);
}

/// Expands states of the level until a batch is full. Returns false at the end of the level. In the trace pass, each
/// successor is followed by the number of its source state.
template <unsigned Words>
template <typename RankSearch<Words>::Pass Purpose>
bool RankSearch<Words>::fillBatches(size_t level) {
  for (unsigned rank = 0; rank < ranks.count(); ++rank)
    filling.clear(rank);
  size_t recordWords = words() + (Purpose == Pass::Trace);
  bool wantsSuccessors = Purpose == Pass::Trace || !isSettled();
  for (;;) {
    for (size_t i = nextSuccessor; wantsSuccessors && i < successors.size(); ++i) {
      if (successors.isError(i))
        continue;
      unsigned owner = ownerOf(successors.vector(i));
      if (!filling.hasRoom(owner, recordWords)) {
        nextSuccessor = i;
        return true;
      }
      uint64_t *end = std::copy_n(successors.vector(i), words(), filling.append(owner, recordWords));
      if (Purpose == Pass::Trace)
        *end = nextState - 1;
    }
    if (nextState == levelStart[level + 1])
      return false;
    if (++uncheckedStates % PollInterval == 0)
      ranks.poll();
    const uint64_t *vector = table.vector(nextState++);
    expand(vector);
    nextSuccessor = 0;
    if (Purpose == Pass::Explore)
      inspect(vector, level);
  }
}

/// Sends all successors of a level to their owners. The batches of one iteration are in transit while those of the next
/// are filled.
template <unsigned Words>
template <typename RankSearch<Words>::Pass Purpose>
void RankSearch<Words>::sweep(size_t level) {
  nextState = levelStart[level];
  successors.clear();
  own.hasMore = fillBatches<Purpose>(level);
  do {
    if (++uncheckedStates >= CheckInterval)
      checkBudget(Purpose);
    std::swap(filling, sending);
    startSending();
    startStatus();
    if (!own.hasMore)
      successors.clear();
    own.hasMore = fillBatches<Purpose>(level);
    awaitStatus();
    if (isStopped())
      return;
    if (Purpose == Pass::Trace)
      answerReceived(level);
    else if (!isSettled())
      insertReceived();
  } while (total.hasMore);
}

//===----------------------------------------------------------------------===//
// Exploration
//===----------------------------------------------------------------------===//

/// Returns true if the requested faults have been found, so that no deeper level matters.
template <unsigned Words> bool RankSearch<Words>::isSettled() const {
  bool hasError = total.errorLevel != NoLevel, hasDeadlock = total.deadlockLevel != NoLevel;
  return (hasError || hasDeadlock) &&
         (options.stopAtFirst || (hasError == seeksError() && hasDeadlock == options.wantDeadlock));
}

template <unsigned Words> void RankSearch<Words>::inspect(const uint64_t *vector, size_t level) {
  own.transitions += successors.size();
  if (!own.hasSeenDeadlock && (options.wantDeadlock || compiled) && isDeadlock(vector)) {
    own.hasSeenDeadlock = true;
    own.deadlockLevel = options.wantDeadlock ? level : NoLevel;
  }
  if (!own.hasSeenError && (seeksError() || compiled) && errorAction()) {
    own.hasSeenError = true;
    own.errorLevel = seeksError() ? level : NoLevel;
  }
}

template <unsigned Words> bool RankSearch<Words>::makeRoom(size_t more) {
  Room room = table.reserve(0, more, budget);
  for (; room == Room::Grow && table.beginGrowth(budget); room = table.reserve(0, more, budget))
    table.growShare(0, Budget()); // Grow without a budget: a half-grown table is unusable for a trace.
  if (room != Room::Enough)
    own.limit = Budget::Limit::Memory;
  return room == Room::Enough;
}

/// Inserts state vectors into the table, in groups so that their slots can be prefetched.
template <unsigned Words> void RankSearch<Words>::insert(llvm::ArrayRef<uint64_t> vectors) {
  constexpr size_t Group = 128;
  std::array<uint64_t, Group> hashes;
  std::array<uint32_t, Group> slots;
  while (!vectors.empty()) {
    size_t n = std::min(Group, vectors.size() / words());
    for (size_t i = 0; i < n; ++i) {
      hashes[i] = table.hash(&vectors[i * words()]);
      slots[i] = table.home(hashes[i]);
      table.prefetchSlot(slots[i]);
    }
    for (size_t i = 0; i < n; ++i)
      slots[i] = table.probe(slots[i], hashes[i]);
    for (size_t i = 0; i < n; ++i)
      table.insertFrom(slots[i], hashes[i], &vectors[i * words()]);
    vectors = vectors.drop_front(n * words());
  }
}

/// Inserts the received states. All ranks reserve space for the same number of states, so that their tables grow in the
/// same iteration. Otherwise each growth would stall all other ranks.
template <unsigned Words> void RankSearch<Words>::insertReceived() {
  uint64_t most = std::ranges::max(statuses, {}, &RankStatus::states).states + total.largestBatch / words();
  if (makeRoom(most - table.size()))
    for (unsigned rank = 0; rank < ranks.count(); ++rank)
      insert(received.content(rank));
}

template <unsigned Words> JointResult RankSearch<Words>::explore() {
  if (std::vector<uint64_t> initial = product.initial(); ownerOf(initial.data()) == ranks.own() && makeRoom(1))
    insert(initial);
  checkBudget(Pass::Explore);
  JointResult search;
  SearchStatistics &counts = search.statistics;
  for (counts.states = 1;; ++counts.depth) {
    levelStart.push_back(table.size());
    sweep<Pass::Explore>(counts.depth);
    startStatus();
    awaitStatus();
    search.limit = total.limit;
    if (!isStopped() && isSettled())
      return search;
    if (!isStopped() && options.maxStates != 0 && total.states > options.maxStates) {
      search.limit = Budget::Limit::States;
      return search;
    }
    counts.transitions = total.transitions;
    if (std::exchange(counts.states, total.states) == total.states || isStopped())
      return search;
  }
}

//===----------------------------------------------------------------------===//
// Traces
//===----------------------------------------------------------------------===//

/// Returns true if this rank owns the state, and the state is in `level` and on a shortest path to the fault.
template <unsigned Words> bool RankSearch<Words>::isUseful(const uint64_t *vector, size_t level) const {
  StateId s = table.find(vector);
  return s >= levelStart[level] && s < levelStart[level + 1] && useful[s];
}

/// Tells each rank which of its states in `level` have a successor on this rank that is on a shortest path to the
/// fault.
template <unsigned Words> void RankSearch<Words>::answerReceived(size_t level) {
  for (unsigned rank = 0; rank < ranks.count(); ++rank) {
    sending.clear(rank);
    for (llvm::ArrayRef<uint64_t> rest = received.content(rank); !rest.empty(); rest = rest.drop_front(words() + 1))
      if (isUseful(rest.data(), level + 1))
        *sending.append(rank, 1) = rest[words()];
  }
  startSending();
  ranks.wait();
  for (unsigned rank = 0; rank < ranks.count(); ++rank)
    for (uint64_t source : received.content(rank))
      useful[source] = true;
}

/// Extends the trace by one step. Among the successors of `front` that lie on a shortest path to the fault, returns those
/// that are reached by the least action. Their order is that of searchSafety(), because it breaks ties between runs with
/// equal labels.
template <unsigned Words> auto RankSearch<Words>::advance(const Front &front, size_t level) -> Front {
  successors.clear();
  std::vector<size_t> parents;
  for (size_t k = 0; k < front.size(); ++k)
    parents.insert(parents.end(), expander.expand(front[k].vector.data(), successors), k);
  std::vector<uint64_t> bits(successors.size() / 64 + 1);
  for (size_t i = 0; i < successors.size(); ++i)
    bits[i / 64] |= uint64_t(!successors.isError(i) && isUseful(successors.vector(i), level)) << i % 64;
  ranks.reduceBitwiseOr(bits);
  auto leadsOn = [&](size_t i) { return bits[i / 64] >> i % 64 & 1; };
  Action least = ~Action(0);
  for (size_t i = 0; i < successors.size(); ++i)
    if (leadsOn(i))
      least = std::min(least, successors.action(i));
  Front next;
  llvm::DenseSet<llvm::ArrayRef<uint64_t>> seen;
  for (size_t i = 0; i < successors.size(); ++i) {
    llvm::ArrayRef<uint64_t> vector(successors.vector(i), words());
    if (leadsOn(i) && successors.action(i) == least && seen.insert(vector).second)
      next.push_back({vector.vec(), parents[i], least});
  }
  return next;
}

/// Builds the trace to a fault in `lastLevel`. Marks the states on shortest paths to the fault backward, level by level.
/// Then walks forward through the marked states, always taking the least action.
template <unsigned Words> std::optional<StatePath> RankSearch<Words>::trace(size_t lastLevel, bool isError) {
  useful.assign(levelStart[lastLevel + 1], false);
  for (size_t s = levelStart[lastLevel]; s < useful.size(); ++s) {
    expand(table.vector(s));
    useful[s] = isError ? errorAction().has_value() : isDeadlock(table.vector(s));
  }
  for (size_t level = lastLevel; level-- > 1;) {
    sweep<Pass::Trace>(level);
    if (isStopped())
      return std::nullopt;
  }
  std::vector<Front> fronts{Front{Node{product.initial()}}};
  while (fronts.size() <= lastLevel)
    fronts.push_back(advance(fronts.back(), fronts.size()));

  StatePath path;
  auto lastAction = [&](const Node &last) {
    expand(last.vector.data());
    return errorAction();
  };
  const Node *node = &*std::ranges::min_element(fronts.back(), {}, lastAction);
  if (std::optional<Action> action = lastAction(*node))
    path.actions.push_back(*action);
  for (size_t level = lastLevel; level-- > 0; node = &fronts[level][node->parent]) {
    path.states.append(node->vector);
    path.actions.push_back(node->action);
  }
  path.states.append(node->vector);
  path.states.reverse();
  std::ranges::reverse(path.actions);
  return path;
}

template <unsigned Words> JointResult RankSearch<Words>::run(const CompiledSteps *steps) {
  compiled = steps;
  JointResult search = explore();
  size_t errorLevel = total.errorLevel, deadlockLevel = total.deadlockLevel;
  if (options.stopAtFirst && deadlockLevel != NoLevel) // Prefer the deadlock, whose trace is one step shorter.
    errorLevel = NoLevel;
  Budget::Limit reached = std::exchange(own.limit, Budget::Limit::None);
  uncheckedStates = 0;
  if (errorLevel != NoLevel)
    search.error = trace(errorLevel, /*isError=*/true);
  if (deadlockLevel != NoLevel)
    search.deadlock = trace(deadlockLevel, /*isError=*/false);

  own.limit = std::max(own.limit, reached);
  own.storageBytes = table.bytes();
  own.tableLoad = table.load();
  own.peakBytes = Budget::peakResidentBytes();
  startStatus();
  awaitStatus();
  if (isStopped())
    search.limit = total.limit;
  for (const RankStatus &status : statuses) {
    search.statistics.storageBytes += status.storageBytes;
    search.statistics.tableLoad += status.tableLoad / ranks.count();
  }
  search.total = total;
  search.rankStatistics.assign(statuses.begin(), statuses.end());
  return search;
}

JointResult runOnThisRank(Ranks &ranks, const Product &product, const CompiledSteps *steps,
                          const SafetyOptions &options, const Budget &budget) {
  return withWords(product, [&](auto words) {
    return RankSearch<decltype(words)::value>(ranks, product, options, budget).run(steps);
  });
}

JointResult runOnThisRank(Ranks &ranks, const ProgramSystem &system, const StepPasses &passes,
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

ClusterSearch<SafetySearch> searchOnCluster(Ranks &ranks, const Network &network, const SafetyOptions &options,
                                            const Budget &budget) {
  broadcastRequest(ranks, encodeRequest(network, options));
  Product product(network);
  JointResult found = runOnThisRank(ranks, product, nullptr, options, budget);
  return {{product.findingOf(found.error), product.findingOf(found.deadlock), found.limit, found.statistics},
          std::move(found.rankStatistics)};
}

ClusterSearch<StepsSearch> searchOnCluster(Ranks &ranks, const ProgramSystem &system, const StepPasses &passes,
                                           const SafetyOptions &options, const Budget &budget) {
  using Status = StateSearch::Status;
  std::vector<uint64_t> words = encodeRequest(system, passes, options);
  broadcastRequest(ranks, words);
  // Rank 0 decodes its own request too, so that all ranks start from identical terms and pack their states alike.
  JointResult found = runOnThisRank(ranks, *decodeRequest(words).programs, passes, options, budget);
  std::optional<StatePath> &path = found.error ? found.error : found.deadlock;
  Status status = path ? Status::Found : found.limit == Budget::Limit::None ? Status::Exhausted : Status::OutOfBudget;
  return {{status, found.statistics, found.total.hasSeenError, found.total.hasSeenDeadlock, found.total.isIncomplete,
           std::move(path)},
          std::move(found.rankStatistics)};
}

bool serveSearch(Ranks &ranks, const Budget &budget) {
  std::optional<SearchRequest> order = awaitRequest(ranks);
  if (order && order->programs)
    runOnThisRank(ranks, *order->programs, order->passes, order->options, budget);
  else if (order)
    runOnThisRank(ranks, Product(order->network), nullptr, order->options, budget);
  return order.has_value();
}

void dismissRanks(Ranks &ranks) {
  broadcastRequest(ranks, {});
}

} // namespace tenon
