//===- AutomatonProduct.cpp - The product of a system and an automaton ----===//

#include "AutomatonProduct.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::detail {

/// Grows `records` to cover all known states of the system and of the automaton. Returns false if memory runs out.
bool AutomatonProduct::growRecords() {
  size_t wanted = std::min(tuning::MaxProductRecordWords, automatonMoveCache.size() + 1);
  if (numberedStates.bound() <= capacity && wanted <= recordWidth) [[likely]]
    return true;
  wanted = std::max<size_t>(4, llvm::bit_ceil(wanted));
  size_t count = numberedStates.bound() <= capacity ? capacity : std::max(numberedStates.bound(), 2 * capacity);
  size_t size = count * wanted * sizeof(uint32_t);
  PageBuffer larger =
      size <= tuning::MaxUncheckedProductRecordBytes || budget.allows(size) ? PageBuffer(size) : PageBuffer();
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
  // Store the successors of the all-zero start vector. They are the model's initial states, which may be too many to
  // generate twice.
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

LLVM_ATTRIBUTE_NOINLINE bool AutomatonProduct::cacheStepKind(Action action) {
  stepKindOfAction.resize(std::max<size_t>(stepKindOfAction.size(), action + 1));
  stepKindOfAction[action] = runAutomaton.kindOf(action);
  return stepKindOfAction[action] || fail(Budget::Limit::States);
}

LLVM_ATTRIBUTE_NOINLINE const AutomatonProduct::Moves *AutomatonProduct::cacheMoves(uint32_t from, uint32_t letter,
                                                                                    uint32_t valuation) {
  std::optional<Moves> found = runAutomaton.movesOf(from, letter, valuation);
  if (!found) {
    fail(Budget::Limit::States);
    return nullptr;
  }
  for (const RunAutomaton::Move &move : *found)
    automatonMoveCache.resize(std::max<size_t>(automatonMoveCache.size(), move.target + 1));
  Moves &kept = automatonMoveCache[from][uint64_t(letter) << 32 | valuation] = std::move(*found);
  return growRecords() ? &kept : nullptr;
}

inline bool AutomatonProduct::addEdges(uint32_t from, uint32_t letter, StateId target, AcceptanceMask open) {
  uint32_t &head = *recordOf(target);
  if ((head & ~IsExpanded) == 0)
    head |= runAutomaton.valuationOf(numberedStates.vector(target)) + 1;
  uint32_t valuation = (head & ~IsExpanded) - 1;
  auto known = automatonMoveCache[from].find(uint64_t(letter) << 32 | valuation);
  const Moves *all = known != automatonMoveCache[from].end() ? &known->second : cacheMoves(from, letter, valuation);
  if (!all)
    return false;
  for (const RunAutomaton::Move &move : *all)
    edges.emplace_back() = {{target, move.target}, open | move.pendingDuties};
  return true;
}

std::optional<ArrayRef<AutomatonProduct::Edge>> AutomatonProduct::edgesOf(Pair pair) {
  if (!expand(pair.state))
    return std::nullopt;
  AcceptanceMask due = 0;
  for (const Transition &step : numberedStates.successors()) {
    if ((step.action >= stepKindOfAction.size() || !stepKindOfAction[step.action]) && !cacheStepKind(step.action))
      return std::nullopt;
    due |= stepKindOfAction[step.action]->enabledDuties;
    if (step.target != ErrorState)
      __builtin_prefetch(recordOf(step.target));
  }
  edges.clear();
  for (const Transition &step : numberedStates.successors()) {
    const RunAutomaton::StepKind &kind = *stepKindOfAction[step.action];
    if (step.target == ErrorState)
      reachesError = true;
    else if (!addEdges(pair.automatonState, kind.letter, step.target, due & ~kind.fulfilledDuties))
      return std::nullopt;
  }
  if (options.allowsStuttering && due == 0 && pair.state != 0 && !addEdges(pair.automatonState, 0, pair.state, 0))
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
  graph.wordsPerState = product.words();
  graph.isPartial = true;
  for (StateId state : order) {
    if (!numberedStates.expandTargets(state)) {
      graph.limit = Budget::Limit::Memory;
      break;
    }
    graph.vectors.insert(graph.vectors.end(), numberedStates.vector(state),
                         numberedStates.vector(state) + graph.wordsPerState);
    for (const Transition &step : numberedStates.successors()) {
      auto number = numbers.find(step.target);
      graph.transitions.push_back({step.action, number == numbers.end() ? ErrorState : number->second});
    }
    graph.rowStart.push_back(graph.transitions.size());
  }
  return graph;
}

} // namespace tenon::detail
