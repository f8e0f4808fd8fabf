//===- ThreadSearch.cpp - Liveness searches that know threads -------------===//

#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "ThreadedProduct.h"

#include "llvm/ADT/STLExtras.h"
#include <map>

using namespace llvm;

namespace tenon {

static LtsRef withSilentRule(const Lts &lts, LabelId rule) {
  LtsBuilder builder(lts.alphabet().table());
  builder.reserveStates(lts.stateCount());
  builder.copyMarks(lts);
  for (LabelId label : lts.alphabet().labels())
    builder.addLabel(label);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      builder.add(s, t.action == TauAction ? rule : lts.alphabet().label(t.action), t.target);
  return std::make_shared<const Lts>(builder.build(lts.name(), LtsBuilder::Keep::All));
}

bool ThreadRoles::hasSpuriousSteps() const {
  return any_of(make_second_range(roleOfRule), std::mem_fn(&Role::isSpurious));
}

ThreadRoles separateThreads(Network &network, function_ref<bool(const Component &)> onlyWatches) {
  ThreadRoles threads;
  BitVector nobody(network.components.size()), watchers = nobody;
  std::vector<LtsRef> parts;
  for (uint32_t thread = 0; thread < nobody.size(); ++thread) {
    Component &component = network.components[thread];
    threads.names.push_back(component.name);
    watchers[thread] = onlyWatches(component);
    LabelId silent = LabelTable::Tau;
    if (component.lts->hasTau()) {
      silent = network.table->variant(LabelTable::Tau, thread);
      network.labelOfRenamedRule[silent] = LabelTable::Tau;
      component.lts = withSilentRule(*component.lts, silent);
    }
    for (LabelId rule : parts.emplace_back(component.lts)->alphabet().labels()) {
      ThreadRoles::Role &role =
          threads.roleOfRule.try_emplace(rule, ThreadRoles::Role{nobody, nobody, nobody}).first->second;
      role.movingThreads.set(thread);
      role.progressingThreads[thread] = rule != silent;
    }
  }
  for (ThreadRoles::Role &role : make_second_range(threads.roleOfRule)) {
    if (role.movingThreads.test(watchers))
      role.movingThreads.reset(watchers);
    role.enabledThreads = role.movingThreads;
  }
  threads.mayRest = [parts, watchers](uint32_t thread, ArrayRef<StateId> states) {
    return watchers[thread] || parts[thread]->mayRest(states[thread]);
  };
  return threads;
}

namespace {

//===----------------------------------------------------------------------===//
// Weak fairness
//===----------------------------------------------------------------------===//

class FairCycleSearch : public ThreadedProduct {
public:
  FairCycleSearch(const Network &network, const std::vector<bool> &acceptingStates, const ThreadRoles &roles,
                  const Budget &limits, const LivenessOptions &how)
      : ThreadedProduct(network, roles, limits, how), accepting(acceptingStates),
        networkWithoutObserver(withoutObserver(network)), productWithoutObserver(networkWithoutObserver),
        expander(productWithoutObserver), buffer(productWithoutObserver.words()) {}

  AcceptanceSearch run();

  static constexpr bool StopsEarly = true;
  bool isAccepting(StateId s) const { return accepting[states.observerState(s)]; }
  bool prove(detail::RowSweeps &sweeps) const {
    return sweeps.excludeAcceptingCycles([&](StateId s) { return isAccepting(s); });
  }
  std::optional<uint32_t> complete(const detail::ComponentView &component);

private:
  static Network withoutObserver(Network network) {
    network.observer.reset();
    return network;
  }
  BitVector enabledThreadsAt(StateId s);
  bool hasStronglyFairPart(ArrayRef<StateId> members);

  const std::vector<bool> &accepting;
  /// The network without its observer, for enabledThreadsAt(): a thread counts as enabled even where the observer
  /// blocks it. The observer's field comes last in a state vector, so the product's vectors are valid here too.
  Network networkWithoutObserver;
  detail::Product productWithoutObserver;
  detail::Expander<0> expander;
  SuccessorBuffer buffer;
  BitVector isMember;
  bool hasFound = false;
  /// Under strong fairness, the states that the cycle must stay within. `enabledStrongThreads` has the strongly fair
  /// threads that are enabled in any of them.
  std::vector<bool> stronglyFairStates;
  BitVector enabledStrongThreads;
};

BitVector FairCycleSearch::enabledThreadsAt(StateId s) {
  BitVector due(allThreads.size());
  buffer.clear();
  expander.expand(states.vector(s), buffer);
  for (size_t i = 0; i < buffer.size(); ++i)
    due |= roleByAction[buffer.action(i)]->enabledThreads;
  return due;
}

/// Returns true if the states contain an accepting cycle that is also strongly fair, and sets `stronglyFairStates`. If
/// a strongly fair thread never moves in an SCC, the states where it is enabled are removed, and the rest is decomposed
/// again (Emerson and Lei, "Modalities for Model Checking", 1987).
bool FairCycleSearch::hasStronglyFairPart(ArrayRef<StateId> members) {
  struct Part {
    std::vector<StateId> states;
    BitVector alwaysEnabled, sometimesEnabled, movingThreads;
  };
  for (SmallVector<std::vector<StateId>, 1> pending{members.vec()}; !pending.empty() && checkBudget();) {
    std::vector<StateId> left = pending.pop_back_val();
    DenseMap<StateId, uint32_t> positions;
    for (auto [position, s] : enumerate(left))
      positions[s] = position;
    std::vector<SmallVector<Transition, 0>> rows(left.size());
    for (size_t i = 0; i < left.size() && checkBudget(); ++i)
      for (const Transition &t : successorsOf(left[i]))
        if (t.target != ErrorState && positions.contains(t.target))
          rows[i].push_back({t.action, positions[t.target]});
    Components found = findComponents(left.size(), [&](uint32_t node, size_t i) {
      return i < rows[node].size() ? std::optional(rows[node][i].target) : std::nullopt;
    });
    std::map<uint32_t, Part> parts;
    for (auto [s, row, number] : zip(left, rows, found.componentOfNode)) {
      if (found.isTrivial[number])
        continue;
      Part &part = parts.try_emplace(number, Part{{}, allThreads, {}, {}}).first->second;
      part.states.push_back(s);
      BitVector due = enabledThreadsAt(s);
      part.alwaysEnabled &= due;
      part.sometimesEnabled |= due;
      for (const Transition &t : row)
        if (found.componentOfNode[t.target] == number)
          part.movingThreads |= roleByAction[t.action]->movingThreads;
    }
    for (Part &part : make_second_range(parts)) {
      if (part.alwaysEnabled.test(part.movingThreads) ||
          none_of(part.states, [&](StateId s) { return isAccepting(s); }))
        continue;
      enabledStrongThreads = part.sometimesEnabled &= threads.stronglyFairThreads;
      if (part.sometimesEnabled.reset(part.movingThreads).none()) {
        stronglyFairStates.resize(states.bound());
        for (StateId s : part.states)
          stronglyFairStates[s] = true;
        return true;
      }
      llvm::erase_if(part.states, [&](StateId s) { return enabledThreadsAt(s).anyCommon(part.sometimesEnabled); });
      pending.push_back(std::move(part.states));
    }
  }
  return false;
}

std::optional<uint32_t> FairCycleSearch::complete(const detail::ComponentView &component) {
  if (!component.hasCycle || !component.isAccepting)
    return 0;
  isMember.resize(states.bound());
  for (StateId s : component.members)
    isMember.set(s);
  BitVector open = allThreads;
  for (size_t i = 0;
       i < component.members.size() && (open &= enabledThreadsAt(component.members[i])).any() && checkBudget(); ++i)
    for (const Transition &t : successorsOf(component.members[i]))
      if (t.target != ErrorState && isMember[t.target])
        open.reset(roleByAction[t.action]->movingThreads);
  for (StateId s : component.members)
    isMember.reset(s);
  hasFound = open.none() && (threads.stronglyFairThreads.none() || hasStronglyFairPart(component.members));
  return hasFound || limit != Budget::Limit::None ? std::nullopt : std::optional<uint32_t>(0);
}

AcceptanceSearch FairCycleSearch::run() {
  AcceptanceSearch result;
  visitComponents(*this, result);
  if (hasFound && limit == Budget::Limit::None) {
    Trace prefix;
    StateId start = appendPathTo(
        Lts::initial(),
        [&](StateId s) {
          return components.tag(s) != 0 && isAccepting(s) && (stronglyFairStates.empty() || stronglyFairStates[s]);
        },
        prefix.steps);
    paths.allowed = stronglyFairStates;
    result.found = lassoThrough(start, allThreads,
                                [&](StateId s) { return BitVector(enabledThreadsAt(s) |= enabledStrongThreads); });
    result.found->prefix = std::move(prefix);
  }
  if ((result.limit = limit) != Budget::Limit::None)
    result.found.reset();
  return result;
}

//===----------------------------------------------------------------------===//
// Stuck threads
//===----------------------------------------------------------------------===//

/// Finds the terminal SCCs in which some thread is stuck. The ComponentSearch tag of each is its index in `stuckSets`
/// plus 2, because tag 1 marks an SCC that ends the search.
class StuckThreadSearch : public ThreadedProduct {
public:
  using ThreadedProduct::ThreadedProduct;

  StuckSearch run();

  static constexpr bool StopsEarly = true;
  bool isAccepting(StateId) const { return false; }
  bool prove(detail::RowSweeps &) const { return false; }
  std::optional<uint32_t> complete(const detail::ComponentView &component);

private:
  struct StuckSet {
    BitVector stuck, spinning;
  };
  void dropUnblockedByCutSteps(ArrayRef<StateId> members, BitVector &stuck);
  void dropUnblockedBeyondBound(StateId state, BitVector &waiting);

  std::vector<StuckSet> stuckSets;
  BitVector undecidedThreads;
  uint64_t completedStateCount = 0;
};

/// Removes from `stuck` the threads that could be unblocked by the steps that the `bound` prunes in a terminal SCC. All
/// its `members` reach each other, so it suffices to examine one.
void StuckThreadSearch::dropUnblockedByCutSteps(ArrayRef<StateId> members, BitVector &stuck) {
  const Lts &lts = *product.network().components.front().lts;
  std::optional<StateId> first;
  for (size_t i = 0; i < members.size() && stuck.any() && checkBudget(); ++i) {
    StateId own = states.componentStates(members[i]).front();
    for (const Transition &t : lts.successors(own))
      if (const ThreadRoles::Role &role = roleOf(lts.alphabet().label(t.action));
          role.isPrunedByBound && !role.isCrash && !role.isSpurious) {
        stuck.reset(role.progressingThreads);
        first = std::min(own, first.value_or(own));
      }
  }
  if (!first)
    return;
  // A query about steps beyond the bound is slow if it has no definite answer. So for a thread that was undecided
  // before, repeat the query only if another thread is stuck here, and the SCC will be reported anyway.
  BitVector askedLast = stuck;
  askedLast &= undecidedThreads;
  stuck.reset(askedLast);
  dropUnblockedBeyondBound(*first, stuck);
  if (stuck.any()) {
    dropUnblockedBeyondBound(*first, askedLast);
    stuck |= askedLast;
  }
}

void StuckThreadSearch::dropUnblockedBeyondBound(StateId state, BitVector &waiting) {
  if (waiting.none() || limit != Budget::Limit::None)
    return;
  std::optional<ThreadRoles::FreedThreads> freed = threads.unblockedBeyondBound(state, waiting, budget);
  if (!freed) {
    limit = budget.causeOfFailure();
    return;
  }
  waiting.reset(freed->certainlyFreed).reset(freed->possiblyFreed);
  undecidedThreads |= freed->possiblyFreed;
}

std::optional<uint32_t> StuckThreadSearch::complete(const detail::ComponentView &component) {
  completedStateCount += component.members.size();
  if (!component.isTerminal)
    return 0;
  StuckSet found{allThreads, BitVector(allThreads.size())};
  for (size_t i = 0; i < component.members.size() && found.stuck.any() && checkBudget(); ++i) {
    std::vector<StateId> configuration = states.componentStates(component.members[i]);
    for (uint32_t thread = 0; thread < allThreads.size(); ++thread)
      found.stuck[thread] = found.stuck[thread] && !threads.mayRest(thread, configuration);
    states.forEachAction(component.members[i], [&](Action action) {
      found.stuck.reset(roleByAction[action]->progressingThreads);
      found.spinning |= roleByAction[action]->movingThreads;
    });
  }
  if (threads.beyondBoundLabel)
    dropUnblockedByCutSteps(component.members, found.stuck);
  if (limit != Budget::Limit::None)
    return std::nullopt;
  if (found.stuck.none())
    return 0;
  found.spinning &= found.stuck;
  stuckSets.push_back(std::move(found));
  return completedStateCount > tuning::MaxStatesForNearestStuckSet ? std::nullopt
                                                                   : std::optional<uint32_t>(stuckSets.size() + 1);
}

StuckSearch StuckThreadSearch::run() {
  StuckSearch result;
  visitComponents(*this, result);
  if (!stuckSets.empty() && limit == Budget::Limit::None) {
    Trace prefix;
    StateId start = appendPathTo(
        Lts::initial(), [&](StateId s) { return components.tag(s) != 0; }, prefix.steps);
    const StuckSet &set = components.tag(start) < 2 ? stuckSets.back() : stuckSets[components.tag(start) - 2];
    result.stuckThreads = set.stuck;
    result.found = set.spinning.none() ? Lasso{{}, {}, states.componentStates(start)}
                                       : lassoThrough(start, set.spinning, [&](StateId) { return allThreads; });
    result.found->prefix = std::move(prefix);
  }
  result.undecidedThreads = undecidedThreads;
  if ((result.limit = limit) != Budget::Limit::None)
    result.found.reset();
  return result;
}

} // namespace

AcceptanceSearch searchFairCycle(const Network &network, const std::vector<bool> &accepting, const ThreadRoles &threads,
                                 const Budget &budget, const LivenessOptions &options) {
  assert(network.observer && !options.partialOrder && "an observer decides, and every step is looked at");
  return FairCycleSearch(network, accepting, threads, budget, options).run();
}

/// Adds a component that allows crashes and spurious wakeups until a silent step forbids them forever, so that all
/// terminal SCCs come after that step. The component also blocks the steps that violate the `bound`.
StuckSearch searchStuck(const Network &network, const ThreadRoles &threads, const Budget &budget,
                        const LivenessOptions &options) {
  LtsBuilder calm(network.table);
  calm.reserveStates(2);
  bool hasPhases = false;
  for (const auto &[rule, role] : threads.roleOfRule)
    if (role.isPrunedByBound) {
      calm.addLabel(rule);
    } else if (role.isCrash || role.isSpurious) {
      calm.add(0, rule, 0);
      hasPhases = true;
    }
  if (hasPhases)
    calm.add(0, LabelTable::Tau, 1);
  Network phased = network;
  if (auto lts = std::make_shared<const Lts>(calm.build("")); !lts->alphabet().empty())
    phased.components.push_back({"", lts});
  StuckSearch result = StuckThreadSearch(phased, threads, budget, options).run();
  if (!result.found)
    return result;
  for (Step &step : result.found->prefix.steps)
    if (step.movers.back() == network.components.size()) {
      step.movers.pop_back();
      step.targets.pop_back();
    }
  erase_if(result.found->prefix.steps, [](const Step &step) { return step.movers.empty(); });
  result.found->entry.resize(network.components.size());
  return result;
}

} // namespace tenon
