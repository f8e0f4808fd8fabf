//===- Interpreter.cpp - A plain interpreter of composition ---------------===//

#include "tenon/Core/Search/Interpreter.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

bool isInError(const Configuration &c) {
  return llvm::is_contained(c, ErrorState);
}

Interpreter::Interpreter(const Network &network) : network(network), rest(network.restRule()) {
  for (auto [i, component] : llvm::enumerate(network.components))
    for (Action action = 1; action <= component.lts->alphabet().size(); ++action)
      owners[component.lts->alphabet().label(action)].emplace_back(i, action);
  // To find the enabled labels quickly, test each label first in the component with the fewest transitions per state
  // among those that have it. A property automaton would be a bad choice, since it offers nearly everything.
  auto choicesOf = [&](auto owner) {
    const Lts &lts = *network.components[owner.first].lts;
    return lts.transitionCount() / std::max<size_t>(lts.stateCount(), 1);
  };
  leads.resize(network.components.size());
  for (const auto &entry : owners) {
    auto [i, action] = *std::ranges::min_element(entry.second, {}, choicesOf);
    leads[i].resize(network.components[i].lts->alphabet().size() + 1);
    leads[i][action] = true;
  }
}

/// Returns the labels that all their components offer, sorted, including tau if any component has a silent step.
llvm::SmallVector<LabelId, 32> Interpreter::offeredRules(const Configuration &c) const {
  llvm::SmallVector<LabelId, 32> offered;
  auto offers = [&](auto owner) {
    return !network.components[owner.first].lts->successors(c[owner.first], owner.second).empty();
  };
  for (uint32_t i = 0; i < c.size(); ++i) {
    const Lts &lts = *network.components[i].lts;
    if (!lts.successors(c[i], TauAction).empty())
      offered.push_back(LabelTable::Tau);
    Action last = TauAction;
    for (const Transition &t : leads[i].empty() ? llvm::ArrayRef<Transition>() : lts.successors(c[i]))
      if (std::exchange(last, t.action) != t.action && leads[i][t.action])
        if (const auto &[label, all] = *owners.find(lts.alphabet().label(t.action)); llvm::all_of(all, offers))
          offered.push_back(label);
  }
  llvm::sort(offered);
  offered.erase(llvm::unique(offered), offered.end());
  return offered;
}

std::vector<Interpreter::Move> Interpreter::moves(const Configuration &c) const {
  std::vector<Move> result;
  if (isInError(c))
    return result;
  llvm::SmallVector<LabelId, 32> offered = offeredRules(c);
  result.reserve(offered.size());
  for (uint32_t i = 0; i < c.size() && llvm::is_contained(offered, LabelTable::Tau); ++i)
    for (const Transition &t : network.components[i].lts->successors(c[i], TauAction)) {
      Move &move = result.emplace_back();
      move.movers = {i};
      move.target = c;
      move.target[i] = t.target;
    }
  for (LabelId label : offered)
    if (label != LabelTable::Tau)
      addSynchronized(c, label, result);
  applyPriority(result);
  for (Move &move : result)
    move.label = network.visibleLabelOf(move.label);
  return result;
}

/// Adds the moves with this label, in which every component that has it in its alphabet takes part.
void Interpreter::addSynchronized(const Configuration &c, LabelId label, std::vector<Move> &moves) const {
  const auto &all = owners.at(label);
  auto extend = [&](auto &self, size_t done, Configuration target) -> void {
    if (done == all.size())
      return moves.push_back({label, label, llvm::to_vector<2>(llvm::make_first_range(all)), std::move(target)});
    auto [i, action] = all[done];
    llvm::ArrayRef<Transition> row = network.components[i].lts->successors(c[i], action);
    for (const Transition &t : row) {
      target[i] = t.target;
      self(self, done + 1, &t == &row.back() ? std::exchange(target, {}) : target);
    }
  };
  extend(extend, 0, c);
}

/// Removes the low-priority moves, unless all moves have low priority.
void Interpreter::applyPriority(std::vector<Move> &moves) const {
  if (!network.priority)
    return;
  auto isLow = [&](const Move &move) { return network.hasLowPriority(move.visibleLabel); };
  if (!llvm::all_of(moves, isLow))
    llvm::erase_if(moves, isLow);
}

bool Interpreter::canMove(const Configuration &c) const {
  return !isInError(c) && !offeredRules(c).empty();
}

bool Interpreter::allows(const Configuration &c, const Step &step) const {
  LabelId rule = step.visibleLabel;
  llvm::SmallVector<std::pair<uint32_t, Action>, 2> movers = owners.lookup(rule);
  if (rule == LabelTable::Tau && step.movers.size() == 1 && step.movers.front() < c.size())
    movers = {{step.movers.front(), TauAction}};
  if (isInError(c) || movers.empty() || movers.size() != step.movers.size() ||
      step.label != network.visibleLabelOf(rule))
    return false;
  for (auto [i, action] : movers) {
    const uint32_t *mover = llvm::find(step.movers, i);
    if (mover == step.movers.end() ||
        !llvm::is_contained(network.components[i].lts->successors(c[i], action),
                            Transition{action, step.targets[mover - step.movers.begin()]}))
      return false;
  }
  return !network.hasLowPriority(rule) ||
         llvm::all_of(offeredRules(c), [&](LabelId other) { return network.hasLowPriority(other); });
}

ReplayOutcome Interpreter::outcome(const Configuration &c) const {
  if (isInError(c))
    return ReplayOutcome::Error;
  if (canMove(c))
    return ReplayOutcome::Running;
  bool rests = rest.mayRest([&](size_t i) { return rest.statusOf(i, *network.components[i].lts, c[i]); });
  return rests ? ReplayOutcome::Terminated : ReplayOutcome::Deadlock;
}

} // namespace tenon
