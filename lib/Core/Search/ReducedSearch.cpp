//===- ReducedSearch.cpp - Search for ERROR and deadlock, reduced ---------===//

#include "ReducedSearch.h"

#include "OrderedSearch.h"
#include "Symmetry.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

using namespace detail;

namespace {

/// Breadth-first over representatives. Every state remembers its parent.
template <unsigned Words> class ReducedExplorer {
public:
  ReducedExplorer(const Product &source, const SafetyOptions &wanted, const Budget &limits,
                  std::optional<StubbornSets> &order, std::optional<Symmetry> &orbits)
      : product(source), options(wanted), budget(limits), partialOrder(order), symmetry(orbits), expander(source),
        table(source.words(), wanted.jobs), buffer(source.words()), canError(wanted.wantError && source.hasError()) {}

  void run(ReducedSearch &result);

private:
  Budget::Limit explore();
  SuccessorFunction<Words> successorFunction() const;
  bool look(StateId s, llvm::ArrayRef<Transition> row, llvm::ArrayRef<StateId> fresh);
  bool isSettled() const {
    if (!error && !deadlock)
      return false;
    return options.stopAtFirst || ((error || !canError) && (deadlock || !options.wantDeadlock));
  }
  SafetySearch::Finding findingAt(StateId goal, bool isError);

  const Product &product;
  const SafetyOptions &options;
  const Budget &budget;
  std::optional<StubbornSets> &partialOrder;
  std::optional<Symmetry> &symmetry;
  Expander<Words> expander;
  StateTable<Words> table;
  SuccessorBuffer buffer;
  bool canError;
  std::vector<StateId> parents;
  Frontier frontier;
  uint64_t states = 1;                    ///< The successors of the state that ends the search do not count.
  std::optional<StateId> error, deadlock; ///< Where to.
};

template <unsigned Words> SuccessorFunction<Words> ReducedExplorer<Words>::successorFunction() const {
  return [sets = partialOrder, orbits = symmetry,
          keepError = canError && !error](Expander<Words> &all, const uint64_t *state, SuccessorBuffer &out) mutable {
    assert((!orbits || !hasExpensiveChecks() || orbits->mayBeRepresentative(state)) &&
           "only representatives are stored");
    size_t first = out.size();
    if (!sets || !sets->expand(state, keepError, out))
      all.expand(state, out);
    for (size_t i = first; orbits && i < out.size(); ++i)
      if (!out.isError(i))
        out.reductionWork += orbits->canonicalize(out.vector(i));
  };
}

/// Looks for violations among the successors. It is false if the search has found all it wants, and also at the first
/// ERROR, because smaller stubborn sets will do from there on.
template <unsigned Words>
bool ReducedExplorer<Words>::look(StateId s, llvm::ArrayRef<Transition> row, llvm::ArrayRef<StateId> fresh) {
  if (row.empty() && options.wantDeadlock && !deadlock && !product.mayRest(table.vector(s)))
    deadlock = s;
  if (canError && !error && llvm::any_of(row, [](const Transition &t) { return t.target == ErrorState; }))
    error = s;
  if (isSettled())
    return false;
  if (symmetry && frontier.visitedCount % tuning::OrbitSizeSampleInterval == 0)
    frontier.representedStates += tuning::OrbitSizeSampleInterval * symmetry->orbitSize(table.vector(s));
  states = frontier.foundCount;
  parents.resize(frontier.seen.size());
  for (StateId target : fresh)
    parents[target] = s;
  return error != s;
}

template <unsigned Words> Budget::Limit ReducedExplorer<Words>::explore() {
  std::vector<uint64_t> initial = product.initial();
  if (symmetry)
    symmetry->canonicalize(initial.data());
  if (!insertInitialState(table, initial, budget))
    return Budget::Limit::Memory;
  Budget::Limit limit = Budget::Limit::None;
  while (limit == Budget::Limit::None && !isSettled() && !frontier.queue.empty())
    limit = OrderedSearch<Words>(product, table, budget, options.jobs, successorFunction())
                .run(frontier, [&](StateId s, llvm::ArrayRef<Transition> row, llvm::ArrayRef<StateId> fresh) {
                  return look(s, row, fresh);
                });
  return isSettled() ? Budget::Limit::None : limit;
}

/// A step between representatives is the step of the network from the state that the automorphisms applied so far,
/// undone, make of the first representative. If a reduction were unsound there might be no such step; the trace then
/// ends early, and does not replay.
template <unsigned Words> SafetySearch::Finding ReducedExplorer<Words>::findingAt(StateId goal, bool isError) {
  std::vector<StateId> path;
  for (StateId s = goal; s != 0; s = parents[s])
    path.push_back(s);
  unsigned words = product.words();
  std::vector<uint64_t> current = product.initial(), next = current, candidate(words);
  std::vector<const Automorphism *> applied;
  Renaming renaming(product);
  SafetySearch::Finding finding;
  auto findSuccessor = [&](const uint64_t *from, auto isWanted) {
    buffer.clear();
    expander.expand(from, buffer);
    size_t i = 0;
    while (i < buffer.size() && !isWanted(i))
      ++i;
    return i;
  };
  for (StateId s : llvm::reverse(path)) {
    size_t i = findSuccessor(table.vector(parents[s]), [&](size_t k) {
      if (buffer.isError(k))
        return false;
      candidate.assign(buffer.vector(k), buffer.vector(k) + words);
      applied.clear();
      if (symmetry)
        symmetry->canonicalize(candidate.data(), &applied);
      return std::equal(candidate.begin(), candidate.end(), table.vector(s));
    });
    renaming.apply(buffer.vector(i), next.data());
    for (const Automorphism *automorphism : applied)
      renaming.precedeByInverse(*automorphism);
    i = findSuccessor(current.data(), [&](size_t k) {
      return !buffer.isError(k) && std::equal(next.begin(), next.end(), buffer.vector(k));
    });
    if (i == buffer.size())
      return finding;
    finding.trace.steps.push_back(product.step(current.data(), buffer.action(i), next.data()));
    current = next;
  }
  if (isError) {
    size_t i = findSuccessor(current.data(), [&](size_t k) { return buffer.isError(k); });
    if (i == buffer.size())
      return finding;
    finding.trace.steps.push_back(product.step(current.data(), buffer.action(i), nullptr));
    finding.culprit = product.culprit(current.data(), buffer.action(i));
  }
  return finding;
}

template <unsigned Words> void ReducedExplorer<Words>::run(ReducedSearch &result) {
  result.limit = explore();
  if (error)
    result.error = findingAt(*error, true);
  if (deadlock)
    result.deadlock = findingAt(*deadlock, false);
  result.statistics = {states, frontier.transitions, frontier.depth,
                       table.bytes() + parents.capacity() * sizeof(StateId), table.load()};
}

} // namespace

ReducedSearch detail::searchReduced(const Network &network, const SafetyOptions &options, const Budget &budget,
                                    const Reductions &reductions, const ReductionRules &rules) {
  ReducedSearch result;
  Product product(network);
  std::optional<StubbornSets> partialOrder;
  std::optional<Symmetry> symmetry;
  auto note = [&](const char *reduction, const std::string &text) {
    result.notes.push_back(std::string(reduction) + ": " + text);
  };
  if (!reductions.partialOrder) {
    note("partial order", "off");
  } else if (std::optional<std::string> reason = StubbornSets::whyNot(network)) {
    note("partial order", "off, because " + *reason);
  } else {
    budget.spend(partialOrder.emplace(product, rules.stubborn).setUpWork());
    note("partial order", "on");
  }
  if (!reductions.symmetry) {
    note("symmetry", "off");
  } else if (std::optional<std::string> reason = Symmetry::whyNot(network)) {
    note("symmetry", "off, because " + *reason);
  } else {
    symmetry.emplace(product, rules.verifyShared, budget);
    note("symmetry", (symmetry->empty() ? "none, because " : "") + symmetry->describe());
    if (symmetry->empty())
      symmetry.reset();
  }
  if (!partialOrder && !symmetry) {
    static_cast<SafetySearch &>(result) = searchSafety(network, options, budget);
    return result;
  }
  withWords(product, [&](auto words) {
    ReducedExplorer<words()>(product, options, budget, partialOrder, symmetry).run(result);
  });
  return result;
}

ReducedSearch searchReduced(const Network &network, const SafetyOptions &options, const Budget &budget,
                            const Reductions &reductions) {
  return detail::searchReduced(network, options, budget, reductions, ReductionRules());
}

} // namespace tenon
