//===- CompositionalGroup.cpp - Composed and minimized groups of components -===//

#include "CompositionalGroup.h"
#include "CompositionalRestraint.h"

#include "tenon/Core/Lts/Refinement.h"

#include "llvm/ADT/STLExtras.h"

#include <deque>

namespace tenon::detail {

//===----------------------------------------------------------------------===//
// CommonAlphabet
//===----------------------------------------------------------------------===//

/// The actions are named by their numbers in a private label table, so that the end and divergence marks add no labels
/// to the network's table.
CommonAlphabet::CommonAlphabet(const Network &source, RestRule::StatusClause clause)
    : net(source), restRule(source.restRule()), statusClause(std::move(clause)) {
  networkAlphabet = net.rules();
  labelCount = networkAlphabet.size();
  auto numbers = std::make_shared<LabelTable>();
  std::vector<LabelId> all;
  for (Action a = 1; a <= labelCount + 2; ++a)
    all.push_back(numbers->intern(std::to_string(a)));
  numberedAlphabet = Alphabet(numbers, std::move(all));
}

Lts CommonAlphabet::component(uint32_t index) const {
  const Lts &lts = *net.components[index].lts;
  std::vector<Action> global(lts.alphabet().size() + size_t(1));
  for (Action a = 1; a < global.size(); ++a)
    global[a] = *networkAlphabet.find(lts.alphabet().label(a));
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  transitions.reserve(lts.transitionCount() + 1);
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    for (const Transition &t : lts.successors(s))
      transitions.push_back({global[t.action], t.target});
    RestRule::LeafStatus standing = restRule.statusOf(index, lts, s);
    if (sharesEndMark(index) ? (restRule.allowedStatuses(index) & standing) != 0
                             : llvm::is_contained(statusClause, std::pair(index, standing)))
      transitions.push_back({endMark(), s});
    rowStart.push_back(transitions.size());
  }
  return LtsBuilder::fromRows(lts.name(), numberedAlphabet, std::move(rowStart), std::move(transitions), std::nullopt,
                              LtsBuilder::Keep::All);
}

std::vector<Action> CommonAlphabet::labelsOf(uint32_t index) const {
  const Lts &lts = *net.components[index].lts;
  std::vector<Action> result;
  for (LabelId label : lts.alphabet().labels())
    result.push_back(*networkAlphabet.find(label));
  if (sharesEndMark(index))
    result.push_back(endMark());
  return result;
}

//===----------------------------------------------------------------------===//
// Group and PairSteps
//===----------------------------------------------------------------------===//

const Group::Label &Group::label(Action action) const {
  return *llvm::partition_point(labels, [&](const Label &label) { return label.action < action; });
}

PairSteps::PairSteps(const CommonAlphabet &common) {
  for (Action a = 0; a < common.actionCount(); ++a)
    labelMappings.push_back({a, a, false});
}

void PairSteps::selectGroup(const Group &group) {
  left = &group.left->lts;
  right = group.right ? &group.right->lts : nullptr;
  for (const LabelMapping &fate : group.labelMappings)
    labelMappings[fate.label] = fate;
}

//===----------------------------------------------------------------------===//
// GroupBuilder
//===----------------------------------------------------------------------===//

GroupBuilder::GroupBuilder(const CommonAlphabet &alphabet, ReductionGoals goals, const Budget &budget)
    : commonAlphabet(alphabet), activeGoals(std::move(goals)), meter(budget), steps(alphabet),
      labelPositionOfAction(alphabet.actionCount()) {
  meteredBudget.onWork = [this](Work work) { return meter.spend(work); };
  meter.stop(budget.exceeded());
  meter.spend(1000 * Work(commonAlphabet.actionCount()));
}

GroupRef GroupBuilder::groupOfComponent(uint32_t component) {
  auto group = std::make_shared<Group>();
  group->component = component;
  group->lts = commonAlphabet.component(component);
  for (Action a : commonAlphabet.labelsOf(component))
    group->labels.push_back({a});
  meter.spend(1000 + 10 * group->size() + 100 * group->labels.size());
  summarizeGroup(*group);
  return group;
}

namespace {

/// Builds the reachable, relabelled product of a group's two parts, without the steps that neighboring groups never
/// allow.
class PairProduct {
public:
  PairProduct(const Group &group, const PairSteps &pairSteps, size_t sizeLimit, WorkMeter &workMeter)
      : steps(pairSteps), maxSize(sizeLimit), meter(workMeter),
        rightStateCount(group.right ? group.right->lts.stateCount() : 1) {
    // If there are few pairs, index a table of all of them, which is faster than hashing.
    if (size_t all = rightStateCount * group.left->lts.stateCount(); all <= std::min(2 * maxSize, size_t(1) << 24))
      denseStateOfPair.resize(all, None);
    meter.spend(2000 + denseStateOfPair.size());
    internPair(Lts::initial(), Lts::initial());
  }

  /// Builds the product. Returns nullopt if it exceeds the cap, or if the budget runs out.
  std::optional<Lts> build(NeighborConstraint &restraint, const Alphabet &alphabet);

  std::vector<std::pair<StateId, StateId>> states;
  size_t transitionCount = 0;
  bool isPrunedByNeighbors = false, exceededStateLimit = false;

private:
  StateId internPair(StateId l, StateId r) {
    if (l == ErrorState || r == ErrorState)
      return ErrorState;
    StateId &number = denseStateOfPair.empty() ? sparseStateOfPair.try_emplace(packStatePair(l, r), None).first->second
                                               : denseStateOfPair[l * rightStateCount + r];
    if (number == None) {
      number = static_cast<StateId>(states.size());
      states.emplace_back(l, r);
    }
    return number;
  }
  bool chargeAndCheckLimits(size_t looked, size_t taken) {
    exceededStateLimit = !meter.budget.allowsStates(states.size());
    return !exceededStateLimit && meter.spend(40 + 3 * looked + (denseStateOfPair.empty() ? 40 : 12) * taken) &&
           states.size() + transitionCount <= maxSize;
  }
  bool computeNeighborStates(NeighborConstraint &restraint);

  const PairSteps &steps;
  size_t maxSize;
  WorkMeter &meter;
  size_t rightStateCount;
  std::vector<StateId> denseStateOfPair;
  llvm::DenseMap<uint64_t, StateId> sparseStateOfPair;
  std::vector<NeighborConstraint::AbstractStateSet>
      neighborStates; ///< For each state, the abstract states that the neighbors may be in.
};

/// Computes `neighborStates` as a fixpoint: a product state is expanded again whenever its set of abstract neighbor
/// states has grown. Returns false if a limit is reached.
bool PairProduct::computeNeighborStates(NeighborConstraint &restraint) {
  neighborStates = {restraint.initial()};
  std::vector<NeighborConstraint::AbstractStateSet> expandedWith{0};
  for (std::deque<StateId> queue{0}; !queue.empty(); queue.pop_front()) {
    StateId s = queue.front();
    bool isFirst = std::exchange(expandedWith[s], neighborStates[s]) == 0;
    size_t taken = 0;
    size_t looked = steps.expand(states[s].first, states[s].second, [&](Action a, bool, bool, StateId l, StateId r) {
      NeighborConstraint::AbstractStateSet after = restraint.statesAfter(expandedWith[s], a);
      StateId target = after == 0 ? ErrorState : internPair(l, r);
      if (target == ErrorState)
        return;
      ++taken;
      if (target == neighborStates.size()) {
        neighborStates.push_back(0);
        expandedWith.push_back(0);
      }
      if ((after & ~neighborStates[target]) != 0 && neighborStates[target] == expandedWith[target])
        queue.push_back(target);
      neighborStates[target] |= after;
    });
    transitionCount += isFirst ? taken : 0;
    if (!chargeAndCheckLimits(2 * looked, taken))
      return false;
  }
  return true;
}

std::optional<Lts> PairProduct::build(NeighborConstraint &restraint, const Alphabet &alphabet) {
  if (!restraint.empty() && !computeNeighborStates(restraint))
    return std::nullopt;
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  for (size_t s = 0; s < states.size(); ++s) {
    size_t looked = steps.expand(states[s].first, states[s].second, [&](Action a, bool, bool, StateId l, StateId r) {
      if (!neighborStates.empty() && restraint.statesAfter(neighborStates[s], a) == 0)
        isPrunedByNeighbors = true;
      else
        transitions.push_back({steps.newLabel(a), internPair(l, r)});
    });
    transitionCount = transitions.size();
    if (!chargeAndCheckLimits(looked, transitionCount - rowStart.back()))
      return std::nullopt;
    rowStart.push_back(transitionCount);
  }
  meter.spend(10 * transitionCount);
  return LtsBuilder::fromRows("", alphabet, std::move(rowStart), std::move(transitions), std::nullopt,
                              LtsBuilder::Keep::All);
}

} // namespace

bool GroupBuilder::compose(Group &group, const Neighbors &neighbors, size_t cap) {
  steps.selectGroup(group);
  NeighborConstraint restraint(group, neighbors, commonAlphabet, meter);
  PairProduct product(group, steps, cap, meter);
  std::optional<Lts> lts = product.build(restraint, commonAlphabet.alphabet());
  if (group.right) {
    ++statistics.steps;
    totalCounts.states += product.states.size();
    totalCounts.transitions += product.transitionCount;
    exceededStateLimit |= product.exceededStateLimit;
  } else if (product.exceededStateLimit) {
    meter.stop(Budget::Limit::Memory);
  }
  if (!lts)
    return false;
  group.lts = std::move(*lts);
  group.isPrunedByNeighbors = product.isPrunedByNeighbors;
  if (activeGoals.keepsInfiniteRuns()) {
    group.stateOfPair.reserve(product.states.size());
    for (auto [s, pair] : llvm::enumerate(product.states))
      group.stateOfPair[packStatePair(pair.first, pair.second)] = s;
    meter.spend(50 * product.states.size());
  }
  statistics.restrained += product.isPrunedByNeighbors;
  statistics.largestStates = std::max<uint64_t>(statistics.largestStates, product.states.size());
  statistics.largestTransitions = std::max<uint64_t>(statistics.largestTransitions, product.transitionCount);
  return true;
}

GroupRef GroupBuilder::combine(GroupRef left, GroupRef right, std::vector<LabelMapping> labelMappings,
                               const Neighbors &neighbors, size_t cap) {
  auto group = std::make_shared<Group>();
  group->left = std::move(left);
  group->right = std::move(right);
  group->labelMappings = std::move(labelMappings);
  for (const LabelMapping &fate : group->labelMappings)
    if (fate.newLabel == fate.label)
      group->labels.push_back({fate.label});
  if (!compose(*group, neighbors, cap) || !minimize(*group))
    return nullptr;
  summarizeGroup(*group);
  return group;
}

/// Fills in the group's flags, and each label's transition count and Group::Label::equivalentLabel. Labels with the
/// same transitions are found by hashing, and then verified.
void GroupBuilder::summarizeGroup(Group &group) {
  const Lts &lts = group.lts;
  meter.spend(10 * group.size() + 40 * group.labels.size());
  for (auto [position, label] : llvm::enumerate(group.labels))
    labelPositionOfAction[label.action] = position;
  auto isLabel = [&](Action a) { return a != TauAction && a < commonAlphabet.endMark(); };
  std::vector<uint64_t> hashes(group.labels.size());
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    for (const Transition &t : lts.successors(s)) {
      group.hasError |= t.target == ErrorState;
      if (isLabel(t.action)) {
        ++group.labels[labelPositionOfAction[t.action]].transitionCount;
        hashes[labelPositionOfAction[t.action]] += hashForSums(packStatePair(s, t.target));
      }
    }
    group.hasStableState |= isStable(lts.successors(s), commonAlphabet);
  }
  llvm::SmallDenseMap<std::pair<uint64_t, uint64_t>, Action, 32> firstWith;
  bool hasTwins = false;
  for (auto [label, hash] : llvm::zip(group.labels, hashes)) {
    if (!isLabel(label.action))
      label.equivalentLabel = label.action;
    else if (label.transitionCount != 0)
      label.equivalentLabel = firstWith.try_emplace({hash, label.transitionCount}, label.action).first->second;
    hasTwins |= label.equivalentLabel != label.action && label.equivalentLabel != Blocked;
  }
  for (StateId s = 0; hasTwins && s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (isLabel(t.action))
        if (Action &equivalentLabel = group.labels[labelPositionOfAction[t.action]].equivalentLabel;
            equivalentLabel != t.action &&
            !llvm::binary_search(lts.successors(s), Transition{equivalentLabel, t.target}))
          equivalentLabel = t.action;
}

} // namespace tenon::detail
