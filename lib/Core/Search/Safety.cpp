//===- Safety.cpp - Search for ERROR and deadlock -------------------------===//

#include "tenon/Core/Search/Compose.h"
#include "tenon/Support/Tuning.h"

#include "CompactStore.h"
#include "Explorer.h"

#include "llvm/ADT/STLExtras.h"

#include <variant>

namespace tenon {

using namespace detail;

namespace {

constexpr size_t NoLevel = SIZE_MAX;

/// Returns the least action that leads to ERROR, among the successors from index `first` on.
std::optional<Action> leastErrorAction(const SuccessorBuffer &successors, size_t first) {
  for (size_t i = first; i < successors.size(); ++i)
    if (successors.isError(i))
      return successors.action(i);
  return std::nullopt;
}

template <typename Explorer> class SafetyVisitor {
public:
  SafetyVisitor(const SafetyOptions &wanted, Explorer &owner)
      : product(owner.theProduct()), options(wanted), explorer(owner),
        isErrorPossible(wanted.wantError && product.hasError()) {}

  Visit expanded(unsigned, uint64_t, const uint64_t *vector, const SuccessorBuffer &successors, size_t first) {
    if (successors.size() == first && isSeekingDeadlock() && !product.mayRest(vector))
      deadlock = explorer.levelCount() - 1;
    if (isSeekingError() && leastErrorAction(successors, first))
      error = explorer.levelCount() - 1;
    if (!isResultFinal())
      return Visit::Continue;
    return isSeekingDeadlock() ? Visit::Discard : Visit::Stop;
  }
  void transition(unsigned, Action, StateId) {}
  bool levelDone() {
    if (isResultFinal())
      return false;
    isTooLarge = options.maxStates != 0 && explorer.store().states().size() > options.maxStates;
    return !isTooLarge;
  }

  /// The first breadth-first level with a step to ERROR, and the first with a deadlock, or NoLevel.
  std::atomic<size_t> error{NoLevel}, deadlock{NoLevel};
  bool isTooLarge = false;

private:
  bool isSeekingError() const { return isErrorPossible && error == NoLevel; }
  bool isSeekingDeadlock() const { return options.wantDeadlock && deadlock == NoLevel; }
  /// Returns true if deeper levels cannot change the result.
  bool isResultFinal() const {
    return (error != NoLevel || deadlock != NoLevel) &&
           (options.stopAtFirst || (!isSeekingError() && !isSeekingDeadlock()));
  }

  const Product &product;
  const SafetyOptions &options;
  Explorer &explorer;
  bool isErrorPossible;
};

/// Gives uncompressed states the interface of a CompactStore, for a TraceFinder. The keys are the state numbers.
class NumberedLevels {
public:
  /// Records the level of each state up to the level `deepest`. Deeper levels are skipped, because they may have filled
  /// the memory.
  NumberedLevels(Explorer<PlainStore<0>> &explorer, size_t deepest) : table(explorer.store().states()) {
    std::atomic<StateId> largest{0};
    for (size_t level = 0; level <= deepest; ++level)
      explorer.forEachOfLevel(level, [&](unsigned, StateId s) {
        for (StateId old = largest; old < s && !largest.compare_exchange_weak(old, s);)
          ;
      });
    levels.resize(largest + size_t(1));
    for (size_t level = 0; level <= deepest; ++level)
      explorer.forEachOfLevel(level, [&](unsigned, StateId s) { levels[s] = level; });
  }
  struct Worker {
    Worker(NumberedLevels &owner, unsigned) : table(owner.table), levels(owner.levels) {}
    const uint64_t *load(uint64_t s) const { return table.vector(s); }
    static Room stage(SuccessorBuffer &, size_t, const Budget &) { return Room::Enough; }
    static Room compress(SuccessorBuffer &, const Budget &) { return Room::Enough; }
    llvm::ArrayRef<uint64_t> drain(SuccessorBuffer &buffer) {
      numbers.clear();
      for (size_t i = 0; i < buffer.size(); ++i)
        table.prefetchSlot(table.home(table.hash(buffer.vector(i))));
      for (size_t i = 0; i < buffer.size(); ++i)
        if (!buffer.isError(i))
          numbers.push_back(table.find(buffer.vector(i)));
      buffer.clear();
      return numbers;
    }
    void take(llvm::ArrayRef<uint64_t> states, size_t level, uint8_t *isTaken) {
      for (uint64_t s : states)
        *isTaken++ = s < levels.size() && levels[s] == level && std::exchange(levels[s], 0);
    }
    const StateTable<0> &table;
    std::vector<uint32_t> &levels;
    std::vector<uint64_t> numbers;
  };

private:
  const StateTable<0> &table;
  std::vector<uint32_t> levels;
};

struct FaultPaths {
  std::optional<StatePath> error, deadlock;
};

/// Finds the lexicographically least shortest trace, given only the breadth-first level of each state. It searches
/// depth first in the order of actions, along steps from one level to the next. So it reaches each state by its least
/// trace first, and never revisits it. States with the same least trace form a group, and are expanded together.
template <typename Levels, unsigned Words> class TraceFinder {
public:
  TraceFinder(const Product &source, Levels &known, const Budget &limits)
      : product(source), budget(limits), reader(known, 0), expander(source), buffer(source.words()) {}

  /// Sets `result` to the paths to the ERROR and the deadlock that the search has found at these breadth-first levels.
  /// Returns false if the budget runs out first.
  bool find(size_t errorLevel, size_t deadlockLevel, FaultPaths &result);

private:
  struct Node {
    uint64_t key;
    size_t parent;
    Action action;
    bool beginsGroup;
  };
  /// The nodes of a level that are yet to be expanded.
  struct Range {
    size_t next, end;
  };
  bool expandGroup(Range &range, size_t level, FaultPaths &result);
  void keepNewNodes(size_t first, size_t level);
  StatePath pathTo(size_t node, std::optional<Action> toError);
  bool seeksFaultFromLevel(size_t level) const {
    return (error != NoLevel && error >= level) || (deadlock != NoLevel && deadlock >= level);
  }

  const Product &product;
  const Budget &budget;
  typename Levels::Worker reader;
  Expander<Words> expander;
  SuccessorBuffer buffer;
  std::vector<Node> nodes{{0, 0, TauAction, true}};
  size_t error = NoLevel, deadlock = NoLevel, expansions = 0;
};

template <typename Levels, unsigned Words>
bool TraceFinder<Levels, Words>::find(size_t errorLevel, size_t deadlockLevel, FaultPaths &result) {
  // Expand several groups at once, so that the lookups can be prefetched.
  error = errorLevel;
  deadlock = deadlockLevel;
  for (std::vector<Range> stack{{0, 1}}; !stack.empty();) {
    Range &range = stack.back();
    size_t level = stack.size() - 1, first = range.end;
    if (range.next == range.end || !seeksFaultFromLevel(level)) {
      stack.pop_back();
      continue;
    }
    nodes.resize(first);
    while (range.next != range.end && nodes.size() < first + tuning::TraceFinderPrefetchBatch)
      if (!expandGroup(range, level, result))
        return !seeksFaultFromLevel(0);
    if (reader.compress(buffer, budget) != Room::Enough)
      break;
    keepNewNodes(first, level + 1);
    stack.push_back({first, nodes.size()});
  }
  return !seeksFaultFromLevel(0);
}

/// Expands the next group of nodes in `range` (states with the same trace). Records an ERROR or deadlock there if one
/// is sought, and appends the successors as one new group for each action. Returns false if a limit is reached.
template <typename Levels, unsigned Words>
bool TraceFinder<Levels, Words>::expandGroup(Range &range, size_t level, FaultPaths &result) {
  size_t first = nodes.size(), firstParent = range.next;
  std::optional<std::pair<Action, size_t>> toError;
  do {
    // Ignore the work limit (Limit::States), because a fault that has been found still needs its trace.
    if (++expansions % 4096 == 0 &&
        !llvm::is_contained({Budget::Limit::None, Budget::Limit::States}, budget.exceeded()))
      return false;
    size_t node = range.next++;
    const uint64_t *vector = reader.load(nodes[node].key);
    size_t before = buffer.size();
    if (expander.expand(vector, buffer) == 0 && level == deadlock && !product.mayRest(vector)) {
      result.deadlock = pathTo(node, std::nullopt);
      deadlock = NoLevel;
    }
    if (level == error)
      if (std::optional<Action> action = leastErrorAction(buffer, before);
          action && (!toError || *action < toError->first))
        toError = {*action, node};
    if (!seeksFaultFromLevel(level + 1))
      buffer.truncate(before);
    if (reader.stage(buffer, before, budget) != Room::Enough)
      return false;
    // Until keepNewNodes() runs, a node's `key` holds its index among the successors.
    for (size_t i = before; i < buffer.size(); ++i)
      if (!buffer.isError(i)) {
        size_t position = nodes.size() - range.end;
        nodes.emplace_back() = {position, node, buffer.action(i), true};
      }
  } while (range.next != range.end && !nodes[range.next].beginsGroup);
  if (toError) {
    result.error = pathTo(toError->second, toError->first);
    error = NoLevel;
  }
  if (range.next - firstParent > 1)
    llvm::stable_sort(llvm::drop_begin(nodes, first), [](const Node &a, const Node &b) { return a.action < b.action; });
  for (size_t k = first + 1; k < nodes.size(); ++k)
    nodes[k].beginsGroup = nodes[k].action != nodes[k - 1].action;
  return true;
}

/// Removes the nodes from `first` on that are not in this level or have been visited before.
template <typename Levels, unsigned Words> void TraceFinder<Levels, Words>::keepNewNodes(size_t first, size_t level) {
  llvm::ArrayRef<uint64_t> unsorted = reader.drain(buffer);
  llvm::SmallVector<uint64_t, 128> keys;
  for (const Node &node : llvm::drop_begin(nodes, first))
    keys.push_back(unsorted[node.key]);
  llvm::SmallVector<uint8_t, 128> isTaken(keys.size());
  reader.take(keys, level, isTaken.data());
  size_t kept = first;
  bool beginsGroup = false;
  for (auto [i, node] : llvm::enumerate(llvm::drop_begin(nodes, first))) {
    beginsGroup |= node.beginsGroup;
    if (isTaken[i])
      nodes[kept++] = {keys[i], node.parent, node.action, std::exchange(beginsGroup, false)};
  }
  nodes.resize(kept);
}

template <typename Levels, unsigned Words>
StatePath TraceFinder<Levels, Words>::pathTo(size_t node, std::optional<Action> toError) {
  StatePath path;
  if (toError)
    path.actions.push_back(*toError);
  for (;; node = nodes[node].parent) {
    const uint64_t *vector = reader.load(nodes[node].key);
    path.states.append(llvm::ArrayRef(vector, product.words()));
    if (node == 0)
      break;
    path.actions.push_back(nodes[node].action);
  }
  path.states.reverse();
  std::reverse(path.actions.begin(), path.actions.end());
  return path;
}

NumberedLevels levelsOf(Explorer<PlainStore<0>> &explorer, size_t deepest) {
  return {explorer, deepest};
}

template <unsigned Words> CompactStore &levelsOf(Explorer<CompactStoreOf<Words>> &explorer, size_t) {
  return explorer.store();
}

/// Finds the paths to the ERROR and the deadlock at these breadth-first levels. Returns false if the budget runs out
/// first.
template <typename Store>
bool findPaths(Explorer<Store> &explorer, size_t errorLevel, size_t deadlockLevel, const Budget &budget,
               FaultPaths &paths) {
  auto [lower, higher] = std::minmax(errorLevel, deadlockLevel);
  auto &&levels = levelsOf(explorer, higher == NoLevel ? lower : higher);
  TraceFinder<std::remove_reference_t<decltype(levels)>, Store::VectorWords> finder(explorer.theProduct(), levels,
                                                                                    budget);
  return finder.find(errorLevel, deadlockLevel, paths);
}

/// Runs the safety search with this kind of store. Returns nullopt if the store cannot encode the product's states.
template <typename Store>
std::optional<SafetySearch> searchWithStore(const Product &product, const SafetyOptions &options,
                                            const Budget &budget) {
  Explorer<Store> explorer(product, budget, options.jobs);
  SafetyVisitor visitor(options, explorer);
  SafetySearch result;
  result.limit = explorer.run(visitor);
  if constexpr (std::is_base_of_v<CompactStore, Store>)
    if (explorer.store().isExhausted())
      return std::nullopt;
  if (visitor.isTooLarge)
    result.limit = Budget::Limit::States;
  result.statistics = explorer.statistics();
  if (visitor.error == NoLevel && visitor.deadlock == NoLevel)
    return result;
  // Prefer the deadlock: a trace to ERROR from the same level is one step longer.
  if (options.stopAtFirst && visitor.deadlock != NoLevel)
    visitor.error = NoLevel;
  FaultPaths paths;
  if (!findPaths(explorer, visitor.error, visitor.deadlock, budget, paths) && result.limit == Budget::Limit::None)
    result.limit = budget.causeOfFailure();
  result.error = product.findingOf(paths.error);
  result.deadlock = product.findingOf(paths.deadlock);
  return result;
}

} // namespace

std::optional<SafetySearch::Finding> Product::findingOf(const std::optional<StatePath> &path) const {
  if (!path)
    return std::nullopt;
  SafetySearch::Finding finding;
  finding.trace.steps.reserve(path->actions.size());
  for (auto [i, action] : llvm::enumerate(path->actions)) {
    const uint64_t *from = path->states[i].data(),
                   *to = i + 1 < path->states.size() ? path->states[i + 1].data() : nullptr;
    finding.trace.steps.push_back(step(from, action, to));
    if (!to)
      finding.culprit = culprit(from, action);
  }
  return finding;
}

/// The resumable search behind StateSearch. It stops at the first ERROR or deadlock that it is asked for, and also
/// records a fault of the other kind. It pauses when a thread has used up its share of the transitions.
template <typename Store> struct ResumableSearch {
  ResumableSearch(const Product &product, const SafetyOptions &options, const Budget &budget)
      : explorer(product, budget, options.jobs), wantsError(options.wantError), wantsDeadlock(options.wantDeadlock),
        shares(options.jobs) {}

  Visit expanded(unsigned worker, uint64_t, const uint64_t *vector, const SuccessorBuffer &successors, size_t first) {
    if (successors.size() == first && deadlock == NoLevel && !explorer.theProduct().mayRest(vector))
      deadlock = explorer.levelCount() - 1;
    if (error == NoLevel && leastErrorAction(successors, first))
      error = explorer.levelCount() - 1;
    int64_t left = shares[worker].left -= static_cast<int64_t>(successors.size() - first);
    return left < 0 || hasFound() ? Visit::Stop : Visit::Continue;
  }
  void transition(unsigned, Action, StateId) {}
  static bool levelDone() { return true; }
  bool hasFound() const { return (wantsDeadlock && deadlock != NoLevel) || (wantsError && error != NoLevel); }

  StateSearch::Status advance(uint64_t transitions) {
    using Status = StateSearch::Status;
    for (Share &share : shares)
      share.left = static_cast<int64_t>(std::min<uint64_t>(transitions / shares.size(), INT64_MAX));
    explorer.paysInAdvance = shares.size() > 1 || transitions == UINT64_MAX;
    Budget::Limit limit = explorer.run(*this);
    if (!explorer.paysInAdvance && shares.front().left < 0 && !hasFound())
      explorer.payAfterwards();
    return hasFound()                                                                ? Status::Found
           : limit != Budget::Limit::None                                            ? Status::OutOfBudget
           : llvm::any_of(shares, [](const Share &share) { return share.left < 0; }) ? Status::Paused
                                                                                     : Status::Exhausted;
  }

  struct alignas(64) Share {
    int64_t left = 0;
  };
  Explorer<Store> explorer;
  bool wantsError, wantsDeadlock;
  std::vector<Share> shares;
  std::atomic<size_t> error{NoLevel}, deadlock{NoLevel};
};

SafetySearch searchSafety(const Network &network, const SafetyOptions &options, const Budget &budget) {
  Product product(network);
  std::optional<SafetySearch> result;
  if (options.compress)
    result = withWords(product,
                       [&](auto words) { return searchWithStore<CompactStoreOf<words()>>(product, options, budget); });
  if (!result)
    result = searchWithStore<PlainStore<0>>(product, options, budget);
  return std::move(*result);
}

struct StateSearch::Parts {
  using Plain = ResumableSearch<PlainStore<0>>;
  using Compact = ResumableSearch<CompactStoreOf<0>>;

  Parts(const NextState &system, const SafetyOptions &wanted, const Budget &limits)
      : product(system), options(wanted), budget(limits) {}
  template <typename Search> void begin() {
    search.emplace<std::unique_ptr<Search>>();
    search = std::make_unique<Search>(product, options, budget);
  }

  Product product;
  SafetyOptions options;
  const Budget &budget;
  std::variant<std::unique_ptr<Plain>, std::unique_ptr<Compact>> search;
  Status status = Status::Paused;
};

StateSearch::StateSearch(const NextState &system, const SafetyOptions &options, const Budget &budget)
    : parts(std::make_unique<Parts>(system, options, budget)) {
  if (options.compress)
    parts->begin<Parts::Compact>();
  else
    parts->begin<Parts::Plain>();
}
StateSearch::~StateSearch() = default;

StateSearch::Status StateSearch::advance(uint64_t transitions) {
  parts->status = std::visit([&](auto &search) { return search->advance(transitions); }, parts->search);
  auto *compact = std::get_if<std::unique_ptr<Parts::Compact>>(&parts->search);
  if (!compact || !(*compact)->explorer.store().isExhausted())
    return parts->status;
  parts->begin<Parts::Plain>();
  return advance(transitions);
}

SearchStatistics StateSearch::statistics() const {
  return std::visit(
      [&](auto &search) {
        SearchStatistics counts = search->explorer.statistics();
        if (parts->status == Status::Paused) {
          counts.states = search->explorer.store().states().size();
          counts.transitions = search->explorer.transitionCount();
        }
        return counts;
      },
      parts->search);
}

bool StateSearch::hasSeenError() const {
  return std::visit([](auto &search) { return search->error != NoLevel; }, parts->search);
}

bool StateSearch::hasSeenDeadlock() const {
  return std::visit([](auto &search) { return search->deadlock != NoLevel; }, parts->search);
}

std::optional<StatePath> StateSearch::path() {
  FaultPaths paths;
  std::visit(
      [&](auto &search) {
        findPaths(search->explorer, search->wantsError ? search->error.load() : NoLevel,
                  search->wantsDeadlock ? search->deadlock.load() : NoLevel, parts->budget, paths);
      },
      parts->search);
  return paths.error ? std::move(paths.error) : std::move(paths.deadlock);
}

} // namespace tenon
