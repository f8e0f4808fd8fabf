//===- AutomatonProduct.cpp - The product of a system and an automaton ----===//

#include "AutomatonProduct.h"

using namespace llvm;

namespace tenon::detail {

/// Grows `records` to cover all known states of the system and of the automaton. Returns false if memory runs out.
bool AutomatonProduct::growRecords() {
  size_t wanted = std::min(MaxWidth, moves.size() + 1);
  if (numberedStates.bound() <= capacity && wanted <= recordWidth) [[likely]]
    return true;
  wanted = std::max<size_t>(4, llvm::bit_ceil(wanted));
  size_t count = numberedStates.bound() <= capacity ? capacity : std::max(numberedStates.bound(), 2 * capacity);
  size_t size = count * wanted * sizeof(uint32_t);
  constexpr size_t FewBytes = size_t(1) << 21;
  PageBuffer larger = size <= FewBytes || budget.allows(size) ? PageBuffer(size) : PageBuffer();
  if (!larger)
    return fail(Budget::Limit::Memory);
  for (StateId state = 0; state < capacity; ++state)
    std::copy_n(recordOf(state), recordWidth, larger.as<uint32_t>() + state * wanted);
  records = std::move(larger);
  recordWidth = wanted;
  capacity = count;
  return true;
}

bool AutomatonProduct::expand(StateId state) {
  if (numberedStates.size() == 0 || !numberedStates.expandTargets(state) || !growRecords())
    return fail(Budget::Limit::Memory);
  uint32_t &head = *recordOf(state);
  expandedCount += (head & IsExpanded) == 0;
  head |= IsExpanded;
  return true;
}

std::optional<AutomatonProduct::Pair> AutomatonProduct::initial() {
  // Store the successors of the all-zero start vector. They are the model's initial states, which may be too many to generate twice.
  limit = numberedStates.storeRows(1, UINT64_MAX);
  if (limit != Budget::Limit::None)
    return std::nullopt;
  if (!options.skipsSingleStart)
    return growRecords() ? std::optional(Pair{0, 0}) : std::nullopt;
  if (!expand(0))
    return std::nullopt;
  ArrayRef<Transition> row = numberedStates.successors();
  return Pair{row.size() == 1 && row.front().target != ErrorState ? row.front().target : 0, 0};
}

LLVM_ATTRIBUTE_NOINLINE bool AutomatonProduct::cacheKind(Action action) {
  kinds.resize(std::max<size_t>(kinds.size(), action + 1));
  kinds[action] = runAutomaton.kindOf(action);
  return kinds[action] || fail(Budget::Limit::States);
}

LLVM_ATTRIBUTE_NOINLINE const AutomatonProduct::Moves *AutomatonProduct::cacheMoves(uint32_t from, uint32_t letter,
                                                                                    uint32_t valuation) {
  std::optional<Moves> found = runAutomaton.movesOf(from, letter, valuation);
  if (!found) {
    fail(Budget::Limit::States);
    return nullptr;
  }
  for (const RunAutomaton::Move &move : *found)
    moves.resize(std::max<size_t>(moves.size(), move.target + 1));
  Moves &kept = moves[from][uint64_t(letter) << 32 | valuation] = std::move(*found);
  return growRecords() ? &kept : nullptr;
}

inline bool AutomatonProduct::addEdges(uint32_t from, uint32_t letter, StateId target, Duties open) {
  uint32_t &head = *recordOf(target);
  if ((head & ~IsExpanded) == 0)
    head |= runAutomaton.valuationOf(numberedStates.vector(target)) + 1;
  uint32_t valuation = (head & ~IsExpanded) - 1;
  auto known = moves[from].find(uint64_t(letter) << 32 | valuation);
  const Moves *all = known != moves[from].end() ? &known->second : cacheMoves(from, letter, valuation);
  if (!all)
    return false;
  for (const RunAutomaton::Move &move : *all)
    edges.emplace_back() = {{target, move.target}, open | move.open};
  return true;
}

std::optional<ArrayRef<AutomatonProduct::Edge>> AutomatonProduct::edgesOf(Pair pair) {
  if (!expand(pair.state))
    return std::nullopt;
  Duties due = 0;
  for (const Transition &step : numberedStates.successors()) {
    if ((step.action >= kinds.size() || !kinds[step.action]) && !cacheKind(step.action))
      return std::nullopt;
    due |= kinds[step.action]->due;
    if (step.target != ErrorState)
      __builtin_prefetch(recordOf(step.target));
  }
  edges.clear();
  for (const Transition &step : numberedStates.successors()) {
    const RunAutomaton::StepKind &kind = *kinds[step.action];
    if (step.target == ErrorState)
      reachesError = true;
    else if (!addEdges(pair.automaton, kind.letter, step.target, due & ~kind.served))
      return std::nullopt;
  }
  if (options.mayRest && due == 0 && pair.state != 0 && !addEdges(pair.automaton, 0, pair.state, 0))
    return std::nullopt;
  return edges;
}

StateGraph AutomatonProduct::subgraphOf(ArrayRef<StateId> members) {
  std::vector<StateId> order{0};
  DenseMap<uint64_t, uint32_t> numbers{{0, 0}};
  for (StateId state : members)
    if (numbers.try_emplace(state, order.size()).second)
      order.push_back(state);
  StateGraph graph;
  graph.words = product.words();
  graph.isPart = true;
  for (StateId state : order) {
    if (!numberedStates.expandTargets(state)) {
      graph.limit = Budget::Limit::Memory;
      break;
    }
    graph.vectors.insert(graph.vectors.end(), numberedStates.vector(state), numberedStates.vector(state) + graph.words);
    for (const Transition &step : numberedStates.successors()) {
      auto number = numbers.find(step.target);
      graph.transitions.push_back({step.action, number == numbers.end() ? ErrorState : number->second});
    }
    graph.rowStart.push_back(graph.transitions.size());
  }
  return graph;
}

} // namespace tenon::detail
