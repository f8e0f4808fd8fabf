//===- CompositionalMinimize.cpp - Minimizing the LTS of a group ----------===//
//
// Bisimilarity alone would confuse a part that diverges with one that has stopped, and so create false deadlocks. With
// the divergence mark, minimization preserves traces, ERROR, and the stable states with their refusals. Composition and
// hiding preserve all of these.
//
// Branching bisimilarity comes first, because it is cheap. A coarser equivalence can take quadratic or exponential
// time, so it gets work in proportion to the size of the LTS, and is given up if that does not suffice.
//
//===----------------------------------------------------------------------===//

#include "CompositionalGroup.h"

#include "tenon/Core/Lts/Refinement.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>

namespace tenon::detail {

namespace {

/// Returns the strongly connected components of the silent steps. A silent step never leads to a component with a
/// higher number.
Components silentCyclesOf(const Lts &lts) {
  return findComponents(lts.stateCount(), [&](StateId s, size_t i) -> std::optional<uint32_t> {
    llvm::ArrayRef<Transition> row = lts.successors(s);
    if (i >= row.size() || row[i].action != TauAction)
      return std::nullopt;
    return row[i].target == ErrorState ? s : row[i].target;
  });
}

/// Contracts each silent cycle to one state. If no silent step leaves the cycle, that state gets a self-loop with the
/// divergence mark, so that it does not look stable. If deadlock is not a goal, states that reach ERROR silently are
/// replaced by ERROR.
Lts withSilentCyclesContracted(const Lts &lts, const CommonAlphabet &common, const ReductionGoals &activeGoals) {
  Components cycles = silentCyclesOf(lts);
  std::vector<StateId> firstMember(cycles.count(), None), nextMember(lts.stateCount());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    nextMember[s] = std::exchange(firstMember[cycles.componentOfNode[s]], s);
  auto nodeOf = [&](StateId s) { return s == ErrorState ? s : cycles.componentOfNode[s]; };
  std::vector<bool> fails(cycles.count());
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  transitions.reserve(lts.transitionCount());
  for (uint32_t node = 0; node < cycles.count(); ++node) {
    bool diverges = false, leaves = false;
    for (StateId s = firstMember[node]; s != None; s = nextMember[s])
      for (const Transition &t : lts.successors(s)) {
        StateId target = nodeOf(t.target);
        if (t.action == common.divergenceMark() || (t.action == TauAction && target == node)) {
          diverges = true;
        } else if (activeGoals.deadlock || t.action != common.endMark()) {
          transitions.push_back({t.action, target});
          leaves |= t.action == TauAction;
          if (t.action == TauAction && !activeGoals.deadlock && (target == ErrorState || fails[target]))
            fails[node] = true;
        }
      }
    if (fails[node]) {
      transitions.resize(rowStart.back());
      transitions.push_back({TauAction, ErrorState});
    } else if (activeGoals.deadlock && diverges && !leaves) {
      transitions.push_back({common.divergenceMark(), node});
    }
    rowStart.push_back(transitions.size());
  }
  for (Transition &t : transitions)
    if (!activeGoals.deadlock && t.target != ErrorState && fails[t.target])
      t.target = ErrorState;
  return LtsBuilder::fromRows("", common.alphabet(), std::move(rowStart), std::move(transitions), std::nullopt,
                              LtsBuilder::Keep::Reachable, cycles.componentOfNode[Lts::initial()]);
}

/// Gives the divergence mark to each state on a silent cycle. The states keep their numbers.
Lts withCyclesMarked(const Lts &lts, const CommonAlphabet &common) {
  Components cycles = silentCyclesOf(lts);
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    llvm::append_range(transitions, lts.successors(s));
    if (llvm::any_of(lts.successors(s, TauAction), [&](const Transition &t) {
          return t.target != ErrorState && cycles.componentOfNode[s] == cycles.componentOfNode[t.target];
        }))
      transitions.push_back({common.divergenceMark(), s});
    rowStart.push_back(transitions.size());
  }
  return LtsBuilder::fromRows("", common.alphabet(), std::move(rowStart), std::move(transitions), std::nullopt,
                              LtsBuilder::Keep::All);
}

/// Builds the normal form of Roscoe ("Model-checking CSP", 1994) by the subset construction. It preserves the traces
/// and, if deadlock is a goal, the minimal acceptance sets after each trace. A subset has a silent step to a stable
/// state for each acceptance set, unless its only one has all of its labels.
class NormalForm {
public:
  NormalForm(const Lts &source, const CommonAlphabet &alphabet, bool wantsDeadlock, const Budget &budget)
      : lts(source), commonAlphabet(alphabet), keepsAcceptanceSets(wantsDeadlock), meter(budget, LtsSteps),
        result(source.alphabet()), subsets(source, Subsets::OnError::Drop) {}

  /// Returns nullopt if the budget runs out.
  std::optional<Lts> build() {
    stateOfClosure(Lts::initial());
    for (Subsets::Id set = 0; set != subsets.size() && meter.spend(1); ++set) {
      std::vector<AcceptanceSet> offers =
          keepsAcceptanceSets ? minimalAcceptanceSets(subsets[set]) : std::vector<AcceptanceSet>();
      std::vector<Transition> steps = stepsOf(set);
      addState(stateOfSubset[set], steps, offers);
    }
    return meter.spend(1) ? std::optional(result.build("")) : std::nullopt;
  }

private:
  using AcceptanceSet = llvm::SmallVector<Action, 8>;

  StateId stateOfClosure(llvm::ArrayRef<StateId> states);
  std::vector<Transition> stepsOf(Subsets::Id set);
  std::vector<AcceptanceSet> minimalAcceptanceSets(llvm::ArrayRef<StateId> subset);
  void addState(StateId state, llvm::ArrayRef<Transition> steps, llvm::ArrayRef<AcceptanceSet> offers);

  const Lts &lts;
  const CommonAlphabet &commonAlphabet;
  bool keepsAcceptanceSets;
  WorkMeter meter;
  LtsBuilder result;
  Subsets subsets;
  std::vector<StateId> stateOfSubset; ///< The state in the result for each subset.
};

StateId NormalForm::stateOfClosure(llvm::ArrayRef<StateId> states) {
  Subsets::Id set = subsets.closureOf(states);
  const Subsets::ClosureCost &effort = subsets.lastClosureCost();
  meter.spend(effort.silentSteps / 2 + 2 * effort.states.size() + 8);
  if (set == stateOfSubset.size())
    stateOfSubset.push_back(result.addState());
  return stateOfSubset[set];
}

/// Returns the transitions of a subset, except for the end and divergence marks. If an action can lead to ERROR, its
/// other targets are kept only if deadlock is a goal.
std::vector<Transition> NormalForm::stepsOf(Subsets::Id set) {
  llvm::ArrayRef<Subsets::Move> moves = subsets.movesOf(set).take_while(
      [&](const Subsets::Move &move) { return move.action < commonAlphabet.endMark(); });
  size_t targets = 0;
  for (const Subsets::Move &move : moves)
    targets += move.targets.size();
  meter.spend(3 * targets + subsets[set].size() + 12);
  std::vector<Transition> steps;
  for (const Subsets::Move &move : moves) {
    if (!meter.spend(1))
      break;
    bool fails = move.targets.back() == ErrorState;
    if (fails)
      steps.push_back({move.action, ErrorState});
    if (move.targets.front() != ErrorState && (keepsAcceptanceSets || !fails))
      steps.push_back({move.action, stateOfClosure(move.targets)});
  }
  return steps;
}

std::vector<NormalForm::AcceptanceSet> NormalForm::minimalAcceptanceSets(llvm::ArrayRef<StateId> subset) {
  std::vector<AcceptanceSet> least;
  for (StateId s : subset) {
    llvm::ArrayRef<Transition> row = lts.successors(s);
    if (!isStable(row, commonAlphabet))
      continue;
    if (!meter.spend(2 * least.size() + row.size() / 2 + 2))
      break;
    AcceptanceSet offer;
    for (const Transition &t : row)
      if (offer.empty() || offer.back() != t.action)
        offer.push_back(t.action);
    if (llvm::any_of(least, [&](const AcceptanceSet &other) { return std::ranges::includes(offer, other); }))
      continue;
    std::erase_if(least, [&](const AcceptanceSet &other) { return std::ranges::includes(other, offer); });
    least.push_back(std::move(offer));
  }
  return least;
}

void NormalForm::addState(StateId state, llvm::ArrayRef<Transition> steps, llvm::ArrayRef<AcceptanceSet> offers) {
  meter.spend(steps.size() * (offers.size() + 2));
  auto isIn = [](const AcceptanceSet &offer) {
    return [&offer](const Transition &t) { return llvm::binary_search(offer, t.action); };
  };
  for (const AcceptanceSet &offer : offers) {
    StateId stable = state;
    if (offers.size() > 1 || !llvm::all_of(steps, isIn(offer)))
      result.addAction(state, TauAction, stable = result.addState());
    for (const Transition &t : llvm::make_filter_range(steps, isIn(offer)))
      result.addAction(stable, t.action, t.target);
    if (!offer.empty() && offer.back() == commonAlphabet.endMark())
      result.addAction(stable, commonAlphabet.endMark(), stable);
  }
  for (const Transition &t : steps)
    if (llvm::none_of(offers, [&](const AcceptanceSet &offer) { return isIn(offer)(t); }))
      result.addAction(state, t.action, t.target);
  if (keepsAcceptanceSets && offers.empty())
    result.addAction(state, commonAlphabet.divergenceMark(), state);
}

} // namespace

/// Replaces the group's LTS by its quotient under `classes`. If infinite runs are preserved, the new states are
/// numbered like the classes, because RunRefiner must later find paths to particular states.
bool GroupBuilder::applyQuotient(Group &group, llvm::Expected<Partition> classes) {
  std::optional<Partition> found = llvm::expectedToOptional(std::move(classes));
  if (!found)
    return false;
  if (found->blockCount == group.lts.stateCount() && !found->errorBlock && !activeGoals.keepsInfiniteRuns())
    return true;
  for (auto &entry : group.stateOfPair)
    entry.second = found->blockOf[entry.second];
  meter.spend(15 * (group.size() + group.stateOfPair.size()));
  group.lts = quotient(group.lts, *found, /*silentInside=*/true,
                       activeGoals.keepsInfiniteRuns() ? LtsBuilder::Keep::All : LtsBuilder::Keep::Reachable);
  return true;
}

bool GroupBuilder::minimize(Group &group) {
  Lts &lts = group.lts;
  if (!meter.spend(50 * Work(lts.stateCount()) + 25 * lts.transitionCount()))
    return false;
  lts = activeGoals.keepsInfiniteRuns() ? withCyclesMarked(lts, commonAlphabet)
                                        : withSilentCyclesContracted(lts, commonAlphabet, activeGoals);
  if (!applyQuotient(group, lts.hasTau() ? refineBySignatures(lts, Equivalence::Branching, meteredBudget)
                                         : refineStrong(lts, meteredBudget)))
    return false;

  Budget share;
  share.inherit(meteredBudget);
  share.limitWork(WorkPerMillisecond / 4 + tuning::CoarseMinimizationWorkPerEdge * lts.transitionCount());
  if (activeGoals.keepsInfiniteRuns()) {
    if (lts.hasTau() && applyQuotient(group, refineBySignatures(lts, Equivalence::Weak, share)))
      if (auto essential = llvm::expectedToOptional(essentialTransitions(lts, share, LtsBuilder::Keep::All)))
        lts = std::move(*essential);
  } else if (!lts.isDeterministic()) {
    if (std::optional<Lts> normal = NormalForm(lts, commonAlphabet, activeGoals.deadlock, share).build())
      if (auto small = llvm::expectedToOptional(minimized(*normal, Equivalence::Strong, meteredBudget));
          small && small->stateCount() + small->transitionCount() < group.size())
        lts = std::move(*small);
  }
  return !meter.isStopped();
}

} // namespace tenon::detail
